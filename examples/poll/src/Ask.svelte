<script>
import { openDrafts } from './drafts.js';

const { ask } = $props();

const drafts = openDrafts(location.pathname); // typed text survives a reload, and a write that fails
let open = $state(drafts.get('open') ?? false);
let lines = $state(drafts.get('choices') ?? 'Yes\nNo');
$effect(() => drafts.set('open', open));
const choices = $derived(lines.split('\n').flatMap((line) => line.trim() || []));
let field = $state();
$effect(() => field.setCustomValidity(choices.length > 0 ? '' : 'Type one choice on each line.'));

function onsubmit(event) {
  event.preventDefault();
  open = false;
  drafts
    .submit(event.target.elements.question, (text) => ask({ text, choices }))
    .catch((error) => {
      open = true;
      reportError(error); // the badge says why
    });
}
</script>

<details bind:open>
  <summary>Ask a new question</summary>
  <form {onsubmit}>
    <input name="question" aria-label="Question" placeholder="Question" autocomplete="off" required pattern=".*\S.*" title="Type more than spaces" {@attach drafts.keep} />
    <textarea aria-label="Choices" placeholder="One choice on each line" rows="4" required bind:this={field} bind:value={lines} oninput={({ target }) => drafts.set('choices', target.value)}></textarea>
    <button type="submit">Ask</button>
  </form>
</details>
