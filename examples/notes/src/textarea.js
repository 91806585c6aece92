import { simpleDiffString } from 'lib0/diff';

/** Keeps a textarea and a Y.Text equal. The caret stays in its place while other tabs write. */
export function bindTextarea(textarea, text) {
  textarea.value = text.toString();
  textarea.disabled = false;

  textarea.addEventListener('input', () => {
    const { index, remove, insert } = simpleDiffString(text.toString(), textarea.value);
    text.doc.transact(() => {
      text.delete(index, remove);
      text.insert(index, insert);
    }, textarea);
  });

  text.observe(({ delta, transaction }) => {
    if (transaction.origin === textarea) return;
    let at = 0;
    for (const { retain = 0, insert = '', delete: remove = 0 } of delta) {
      at += retain;
      textarea.setRangeText(insert, at, at + remove, 'preserve');
      at += insert.length;
    }
  });
}
