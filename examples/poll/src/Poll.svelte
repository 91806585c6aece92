<script>
import Ask from './Ask.svelte';

// Collections and presences are Svelte stores: $votes follows the changes of all tabs.
const { questions, votes, people } = $props();
const first = { text: 'How is the pace today?', choices: ['Too slow', 'Just right', 'Too fast'] };

// Ids sort by time, so the last question is the present one.
const [questionId, question] = $derived([...$questions.items].at(-1) ?? ['first', first]);
const cast = $derived([...$votes.items.values()].filter((vote) => vote.questionId === questionId));
const mine = $derived($votes.items.get(people.self));
const countOf = (choice) => cast.filter((vote) => vote.choice === choice).length;
const isMine = (choice) => mine?.questionId === questionId && mine.choice === choice;

// Each tab writes only its own item, so votes never conflict, and a tab can change its vote.
const choose = (choice) => votes.set(people.self, { questionId, choice });
const ask = (question) => questions.set(questions.newId(), question);
</script>

<h2 id="question">{question.text}</h2>
<fieldset aria-labelledby="question">
  {#each question.choices as text, choice (choice)}
    <label style:--share="{(100 * countOf(choice)) / (cast.length || 1)}%">
      <input type="radio" name="choice" checked={isMine(choice)} onchange={() => choose(choice)} />
      {text}
      {#if isMine(choice) && $votes.unsynced.has(people.self)}
        <small class="unsynced" title="This change is only on this device">only here</small>
      {/if}
      <strong>{countOf(choice)}</strong>
    </label>
  {/each}
</fieldset>
<p>{cast.length} voted, {$people.size} here</p>

<Ask {ask} />
