// CodeMirror counts "\r\n" as one character, and Yjs as two, so edits of an imported text would land in the wrong place.
// Here the editor has one character for each stored one: it hides the "\r" of "\r\n", and shows a lone "\r" as a line break.
import { EditorState } from '@codemirror/state';
import { highlightSpecialChars } from '@codemirror/view';
import { ySyncAnnotation } from 'y-codemirror.next';

const shown = (stored) => stored.replace(/\r(?!\n)/g, '\n');

/** Returns the editor's first `doc` for this Y.Text, and its `extension`. Only an edit by the user changes the Y.Text. */
export function anyLineEnds(text) {
  let hasReturns = text.toString().includes('\r'); // most texts have none, and skip the work
  const correct = (transaction) => {
    transaction.changes.iterChanges((_from, _to, _start, _end, inserted) => {
      hasReturns ||= inserted.toString().includes('\r');
    });
    if (!hasReturns || !transaction.docChanged) return transaction;
    const correctionsOf = transaction.annotation(ySyncAnnotation) ? afterReceiving : afterTyping;
    return [transaction, { changes: correctionsOf(transaction, text.toString()), sequential: true }];
  };
  const extension = [
    EditorState.lineSeparator.of('\n'),
    EditorState.transactionFilter.of(correct),
    highlightSpecialChars({ specialChars: /\r/g, render: () => document.createElement('span') }),
  ];
  return { doc: shown(text.toString()), extension };
}

/** `stored` has the change already. These corrections stay in the editor. */
function afterReceiving({ changes, newDoc }, stored) {
  const corrections = [];
  changes.iterChangedRanges((_from, _to, start, to) => {
    const from = Math.max(0, start - 1);
    const insert = shown(stored.slice(from, to + 1)).slice(0, to - from);
    if (insert !== newDoc.sliceString(from, to)) corrections.push({ from, to, insert });
  });
  return corrections;
}

/** `stored` lacks the change. An edit stores no "\r", and leaves none just before it, where it could change its meaning. */
function afterTyping({ changes, newDoc }, stored) {
  const corrections = [];
  let previous = 0;
  changes.iterChangedRanges((storedFrom, storedTo, from, to) => {
    let start = from;
    for (let at = storedFrom - 1; at >= previous && stored[at] === '\r'; at--) start--;
    previous = storedTo;
    corrections.push({ from: start, to: from, insert: newDoc.sliceString(start, from).replace('\r', '') });
    for (const { index, 0: end } of newDoc.sliceString(from, to + 1).matchAll(/\r\n?/g))
      if (from + index < to) corrections.push({ from: from + index, to: from + index + end.length, insert: '\n' });
  });
  return corrections;
}
