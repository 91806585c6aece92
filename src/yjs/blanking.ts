/**
 * Overwrites deleted text in the parts of a long update ([YJS-5]). A shorter update would move the text between the parts, and a node may
 * have any mix of old and new parts. So each deleted character becomes a blank of the same length, and all other bytes stay.
 */
import { ContentString, decodeUpdateV2, Item, UpdateDecoderV2 } from 'yjs';
import { type Extent, type Range, rangesOf, without } from './extent.ts';
import { concatenated } from './long-update.ts';

/** By their length in UTF-8. Each is as long in UTF-16 as the characters that it replaces. */
const blanks = ['', ' ', '\u00a0', '\u2000', '\u{1d159}'].map((blank) => new TextEncoder().encode(blank));

const lengthOfCharacter = (firstByte: number): number => Math.max(1, Math.clz32(~(firstByte << 24)));

/** The parts with blanks for the text that `deletions` name. A character that begins in one part and ends in the next stays. */
export function blanked(parts: readonly Uint8Array[], deletions: Extent): Uint8Array[] {
  const update = concatenated(parts);
  const { start, deleted } = findText(update, deletions);
  let end = 0;
  const ends = parts.map(({ length }) => (end += length));
  let [byte, unit] = [start, 0];
  for (const [from, to] of deleted)
    while (unit < to) {
      const length = lengthOfCharacter(update[byte] ?? 0);
      const next = unit + (length === 4 ? 2 : 1);
      const isInOnePart = length === 1 || !ends.some((each) => byte < each && each < byte + length);
      if (from <= unit && next <= to && isInOnePart) update.set(blanks[length] ?? [], byte);
      [byte, unit] = [byte + length, next];
    }
  return ends.map((each, at) => update.slice(ends[at - 1] ?? 0, each));
}

/** An update has all its strings as one text in UTF-8, which begins at the byte `start`. `deleted` counts in that text's UTF-16 units. */
function findText(update: Uint8Array, deletions: Extent): { start: number; deleted: Range[] } {
  let start = 0;
  /** For each struct, where its last string ends. */
  const stringEnds: number[] = [];
  class Locator extends UpdateDecoderV2 {
    constructor(...given: ConstructorParameters<typeof UpdateDecoderV2>) {
      super(...given);
      const { decoder, str } = this.stringDecoder;
      start = decoder.arr.byteOffset - update.byteOffset + decoder.pos - new TextEncoder().encode(str).length;
    }

    override readInfo(): number {
      stringEnds.push(0);
      return super.readInfo();
    }

    override readString(): string {
      const text = super.readString();
      stringEnds[stringEnds.length - 1] = this.stringDecoder.spos;
      return text;
    }
  }
  const deleted = decodeUpdateV2(update, Locator).structs.flatMap((struct, at) => {
    if (!(struct instanceof Item && struct.content instanceof ContentString)) return [];
    const { client, clock } = struct.id;
    const whole: Extent = { [`-${client}`]: [[clock, clock + struct.length]] };
    const shift = (stringEnds[at] ?? 0) - struct.length - clock;
    const [[, ranges = []] = []] = rangesOf(without(whole, without(whole, deletions)), '-');
    return ranges.map(([from, to]): Range => [from + shift, to + shift]);
  });
  return { start, deleted };
}
