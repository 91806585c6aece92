import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { applyUpdateV2, Doc, encodeStateAsUpdateV2, snapshot } from 'yjs';
import { blanked } from './blanking.ts';
import { concatenated, partsOf } from './long-update.ts';
import { deletionsIn } from './restores/notes.ts';

const characters = fc.array(fc.constantFrom('a', 'é', 'ก', '퟿', '€', '🔑', '\u{10ffff}'), {
  minLength: 1,
  maxLength: 30,
});

test('[YJS-5] each mix of blanked and earlier parts gives the same document, and the blanks hide the deleted text', async () => {
  const property = fc.property(
    characters,
    characters,
    fc.integer({ min: 1, max: 200 }),
    fc.array(fc.boolean(), { minLength: 1 }),
    (kept, deleted, partBytes, choices) => {
      const doc = new Doc();
      doc.getMap('näme').set('këy', 'value');
      const text = doc.getText();
      text.insert(0, `${kept.join('')}[secret${deleted.join('')}]`, { bold: true });
      text.insert(0, 'Tëa ', {});
      const parts = partsOf(encodeStateAsUpdateV2(doc), partBytes);
      const from = `${text}`.indexOf('secret');
      text.delete(from, text.length - from - 1);
      const blank = blanked(parts, deletionsIn(snapshot(doc).ds));
      expect(Buffer.from(concatenated(blank)).includes('secret')).toBe(false);

      const reader = new Doc();
      applyUpdateV2(reader, concatenated(parts.map((part, at) => (choices[at % choices.length] && blank[at]) || part)));
      applyUpdateV2(reader, encodeStateAsUpdateV2(doc));
      expect(reader.getText().toDelta()).toEqual(text.toDelta());
      expect(reader.getMap('näme').toJSON()).toEqual({ këy: 'value' });
    },
  );
  await fc.assert(property, { seed: 1, numRuns: 200 });
});
