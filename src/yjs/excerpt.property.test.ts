import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { applyUpdateV2, Doc, encodeStateAsUpdateV2, equalSnapshots, snapshot, Text } from 'yjs';
import { excerptOf } from './excerpt.ts';
import { contains, extentOf, rangesOf, unionOf } from './extent.ts';
import { applyAll } from './merge.ts';

const placeIn = ({ length }: { length: number }, at: number): number => Math.min(at, length);
const edits: readonly ((doc: Doc, at: number) => unknown)[] = [
  (doc, at) => doc.getText().insert(placeIn(doc.getText(), at), `é${at}`),
  (doc) => doc.getText('end').insert(doc.getText('end').length, '🫖'),
  (doc, at) => doc.getText().length > at % 5 && doc.getText().delete(at % 5, 3),
  (doc, at) => doc.getText().format(0, placeIn(doc.getText(), at), { size: at % 2 }),
  (doc, at) => doc.getArray('list').push([at, { at }]),
  (doc) => doc.getArray('list').delete(0, placeIn(doc.getArray('list'), 1)),
  (doc, at) => doc.getMap('pages').set(`${at % 2}`, new Text('page')),
  (doc, at) =>
    doc
      .getMap<Text>('pages')
      .get(`${at % 2}`)
      ?.insert(2, 'more'),
  (doc, at) => doc.getMap('bytes').set('cover', Uint8Array.of(at)),
];
const contentOf = (doc: Doc): unknown[] => [
  doc.getText().toDelta(),
  ...[doc.getText('end'), doc.getArray('list'), doc.getMap('pages'), doc.getMap('bytes')].map((type) => type.toJSON()),
];

test('[YJS-3] [YJS-5] an excerpt can take the place of any set of updates', async () => {
  const step = fc.record({
    edit: fc.constantFrom(...edits),
    at: fc.nat(20),
    slot: fc.nat(3),
    isAda: fc.boolean(),
    after: fc.constantFrom('nothing', 'meet', 'replace'),
  });
  const law = fc.property(fc.array(step, { minLength: 10, maxLength: 50 }), fc.boolean(), (steps, gc) => {
    const docOf = (clientID: number): Doc => Object.assign(new Doc({ gc }), { clientID });
    const [ada, ben, whole, copy] = [docOf(1), docOf(4_000_000_000), docOf(2), docOf(3)];
    const slots: Uint8Array[][] = [[], [], [], []];
    let updates: Uint8Array[] = [];
    for (const doc of [ada, ben]) doc.on('updateV2', (update, origin) => origin !== 'peer' && updates.push(update));
    for (const { edit, at, slot, isAda, after } of steps) {
      const [doc, other] = isAda ? [ada, ben] : [ben, ada];
      updates = slots[slot] ?? [];
      edit(doc, at);
      if (after === 'meet') applyUpdateV2(other, encodeStateAsUpdateV2(doc), 'peer');
      const extent = unionOf(updates.map(extentOf));
      const excerpt = after === 'replace' && excerptOf(doc, extent);
      if (!excerpt) continue;
      expect(contains(extentOf(excerpt), extent)).toBe(true);
      expect(rangesOf(extentOf(excerpt), '+')).toEqual(rangesOf(extent, '+'));
      // A node may still have the replaced updates.
      slots[slot] = at % 4 === 0 ? [...updates, excerpt] : [excerpt];
    }
    for (const doc of [ada, ben]) applyUpdateV2(whole, encodeStateAsUpdateV2(doc));
    for (const some of steps.length % 2 ? slots.flat().map((one) => [one]) : [slots.flat()]) applyAll(copy, some);
    expect(equalSnapshots(snapshot(copy), snapshot(whole))).toBe(true);
    expect(contentOf(copy)).toEqual(contentOf(whole));
  });
  await fc.assert(law, { seed: 88, numRuns: 200 });
});
