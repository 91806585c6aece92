/**
 * Two ends prove to each other that they may be in the room. A stranger between them repeats, changes and invents
 * messages. An end admits only a peer that sends the exact messages of the other end, in their order ([SEC-1]).
 */
import { isDeepStrictEqual } from 'node:util';
import * as fc from 'fast-check';
import { keysOf } from '../../../src/room/secret/keys.ts';
import { LinkProof } from '../../../src/room/secret/link-proof.ts';
import { type Target, targetOf } from './property.ts';

const { link: key } = keysOf('AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8', '', 'kitchen');
const one = { id: 'aaaaaaaaaaaa', instance: 'first', fingerprint: 'AA' };
const other = { id: 'bbbbbbbbbbbb', instance: 'second', fingerprint: 'BB' };

/** A frame that is made from the real one at `of`: some of its bytes are changed, and it may have another length. */
const frame = fc.record({
  of: fc.nat(3),
  changed: fc.array(fc.tuple(fc.nat(40), fc.nat(255)), { maxLength: 2 }),
  length: fc.option(fc.nat(1100), { freq: 2 }),
});
type Frame = typeof frame extends fc.Arbitrary<infer T> ? T : never;

function madeOf(real: readonly Uint8Array[], { of, changed, length }: Frame): Uint8Array {
  const bytes = real[of] ?? new Uint8Array();
  const made = new Uint8Array(length ?? bytes.length);
  made.set(bytes.subarray(0, made.length));
  for (const [at, by] of changed) if (at < made.length) made[at] = (made[at] ?? 0) ^ by;
  return made;
}

export const hello: Target = targetOf('hello', fc.array(frame, { minLength: 1, maxLength: 3 }), async () => ({
  check(frames) {
    const starter = new LinkProof(key, one, other, true);
    const answerer = new LinkProof(key, other, one, false);
    const proof = answerer.hear(starter.hello);
    if (typeof proof === 'string') throw new Error('a real hello is refused');
    const real = [answerer.hello, proof, starter.hello, new Uint8Array()];
    const said: Uint8Array[] = [];
    for (const each of frames) {
      said.push(madeOf(real, each));
      const heard = starter.hear(said.at(-1) ?? new Uint8Array());
      const isReal = isDeepStrictEqual(said, [answerer.hello, proof]);
      if ((heard === 'in') !== isReal) throw new Error(isReal ? 'a real end is refused' : 'a stranger is let in');
      if (typeof heard === 'string') return;
    }
  },
}));
