<script>
const { ask } = $props();

let open = $state(false);
let text = $state('');
let lines = $state('Yes\nNo');
const choices = $derived(lines.split('\n').flatMap((line) => line.trim() || []));
let field = $state();
$effect(() => field.setCustomValidity(choices.length > 0 ? '' : 'Type one choice on each line.'));

function onsubmit(event) {
  event.preventDefault();
  ask({ text: text.trim(), choices });
  text = '';
  open = false;
}
</script>

<details bind:open>
  <summary>Ask a new question</summary>
  <form {onsubmit}>
    <input aria-label="Question" placeholder="Question" autocomplete="off" required pattern=".*\S.*" title="Type more than spaces" bind:value={text} />
    <textarea aria-label="Choices" placeholder="One choice on each line" rows="4" required bind:this={field} bind:value={lines}></textarea>
    <button type="submit">Ask</button>
  </form>
</details>
