/**
 * Puts a text into a field. Assigning `value` would move the caret to the end. Here it stays beside its letters, unless they have changed.
 * @param {HTMLInputElement | HTMLTextAreaElement} field
 * @param {string} text
 */
export function showText(field, text) {
  if (field.value === text) return;
  const { value: old, selectionStart, selectionEnd, selectionDirection } = field;
  field.value = text;
  if (field !== document.activeElement) return;

  const shorter = Math.min(old.length, text.length);
  let [head, tail] = [0, 0]; // the lengths of the equal parts at both ends
  while (head < shorter && old[head] === text[head]) head++;
  while (tail < shorter - head && old.at(-1 - tail) === text.at(-1 - tail)) tail++;
  const moved = (at) =>
    at > head && at >= old.length - tail ? at + text.length - old.length : Math.min(at, text.length - tail);
  field.setSelectionRange(moved(selectionStart), moved(selectionEnd), selectionDirection);
}
