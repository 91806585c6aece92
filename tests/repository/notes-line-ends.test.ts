/** The editor of the template "notes", with a string in place of its Y.Text. */
import { EditorState, type Extension } from '@codemirror/state';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { ySyncAnnotation } from 'y-codemirror.next';

// The template has no types.
const source = new URL('../../examples/notes/src/line-ends.js', import.meta.url);
const { anyLineEnds }: { anyLineEnds(text: object): { doc: string; extension: Extension } } = await import(source.href);

const words = fc.string({ unit: fc.constantFrom('a', '\r', '\n', '\r\n'), maxLength: 4 });
const edits = fc.record({
  isReceived: fc.boolean(),
  places: fc.tuple(fc.nat(), fc.nat(), fc.nat(), fc.nat()),
  inserts: fc.tuple(words, words),
});

test('the editor shows the lines that are stored, after any typed and received edits', async () => {
  const property = fc.property(words, fc.array(edits, { maxLength: 10 }), (first, steps) => {
    let stored = first;
    const { doc, extension } = anyLineEnds({ toString: () => stored });
    let state = EditorState.create({ doc, extensions: extension });
    const store = (changes: ReturnType<EditorState['changes']>): void =>
      changes.iterChanges((from, to, at, _end, inserted) => {
        stored = stored.slice(0, at) + inserted.toString() + stored.slice(at + to - from);
      });
    for (const { isReceived, places, inserts } of steps) {
      const [a = 0, b = 0, c = 0, d = 0] = places.map((place) => place % (stored.length + 1)).sort((x, y) => x - y);
      const changes = state.changes([
        { from: a, to: b, insert: inserts[0] },
        { from: c, to: d, insert: inserts[1] },
      ]);
      if (isReceived) store(changes);
      const transaction = state.update({ changes, annotations: isReceived ? [ySyncAnnotation.of({} as never)] : [] });
      if (!isReceived) store(transaction.changes);
      state = transaction.state;
      expect(state.doc.length).toBe(stored.length);
      expect(state.doc.toString().split(/\r?\n/)).toEqual(stored.split(/\r\n?|\n/));
    }
  });
  await fc.assert(property, { seed: 1, numRuns: 1000 });
});
