<script>
import Ask from './Ask.svelte';

// Collections and presences are Svelte stores: $votes follows the changes of all tabs.
const { questions, votes, people, device } = $props();
const first = { text: 'How is the pace today?', choices: ['Too slow', 'Just right', 'Too fast'] };

// Each tab has a presence, and a device may have several tabs.
const present = $derived(new Set([...$people].map(([tab, state]) => state.device ?? tab)).size);

// Ids sort by time, so the last question is the present one.
const [questionId, question] = $derived([...$questions.items].at(-1) ?? ['first', first]);
const cast = $derived([...$votes.items.values()].filter((vote) => vote.questionId === questionId));
const mine = $derived($votes.items.get(device));
const countOf = (choice) => cast.filter((vote) => vote.choice === choice).length;
const isMine = (choice) => mine?.questionId === questionId && mine.choice === choice;

// Each device writes only its own item. So it has one vote, which any of its tabs can change.
const choose = (choice) => votes.set(device, { questionId, choice });
const ask = (question) => questions.set(questions.newId(), question);

// Earlier versions of this template store a vote under the id of its tab. A new application can leave this out.
const dropVoteOfTab = () => people.self !== device && $votes.items.has(people.self) && votes.delete(people.self);
</script>

<h2 id="question">{question.text}</h2>
<fieldset aria-labelledby="question" onchange={dropVoteOfTab}>
  {#each question.choices as text, choice (choice)}
    <label style:--share="{(100 * countOf(choice)) / (cast.length || 1)}%">
      <input type="radio" name="choice" checked={isMine(choice)} onchange={() => choose(choice)} />
      {text}
      {#if isMine(choice) && $votes.unsynced.has(device)}
        <small class="unsynced" title="This change is only on this device">only here</small>
      {/if}
      <strong>{countOf(choice)}</strong>
    </label>
  {/each}
</fieldset>
<p>{cast.length} voted, {present} here</p>

<Ask {ask} />
