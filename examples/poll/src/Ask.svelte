<script>
const { ask } = $props();

let open = $state(false);
let text = $state('');
let lines = $state('Yes\nNo');
const choices = $derived(lines.split('\n').filter((line) => line.trim() !== ''));

function onsubmit(event) {
  event.preventDefault();
  ask({ text, choices });
  text = '';
  open = false;
}
</script>

<details bind:open>
  <summary>Ask a new question</summary>
  <form {onsubmit}>
    <input aria-label="Question" placeholder="Question" autocomplete="off" required bind:value={text} />
    <textarea aria-label="Choices" placeholder="One choice on each line" rows="4" required bind:value={lines}></textarea>
    <button type="submit">Ask</button>
  </form>
</details>
