/** A short run of the fuzzer, always with the same inputs. `npm run fuzz` tries many others. */
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { api } from './api.ts';
import { hello } from './hello.ts';
import { targetOf } from './property.ts';
import { signaling } from './signaling.ts';
import { nodeSteps } from './steps.ts';
import { wire } from './wire.ts';

const seed = 20_071_014;

test('[NET-3] [RING-2] [STO-4] the decoders of messages and stored data never throw, and accept only data that all peers accept', async () => {
  expect(await wire.run(5000, seed)).toBeUndefined();
});

test('[SIG-2] [SEC-1] no signaling message makes its reader throw, reaches others in an invalid form, or admits a stranger', async () => {
  expect(await signaling.run(3000, seed)).toBeUndefined();
});

test('[VER-8] [NET-3] no message of a peer makes a step throw, or leaves a client without an answer', async () => {
  expect(await nodeSteps.run(500, seed)).toBeUndefined();
});

test('[SEC-1] a link opens only after the exact hello and proof of the other end', async () => {
  expect(await hello.run(2000, seed)).toBeUndefined();
});

test('all members accept a value, or the store refuses it with a named error and changes nothing', async () => {
  expect(await api.run(500, seed)).toBeUndefined();
});

describe('the fuzzer itself', () => {
  const small = (check: (input: number) => void) => targetOf('sample', fc.nat(1000), async () => ({ check }));

  test('reduces a failing input to a small one', async () => {
    const failing = small((input) => {
      if (input > 17) throw new Error('too large');
    });
    expect(await failing.run(100, seed)).toMatch(/seed: 20071014,.* \[18\]\n.*too large/s);
  });

  test('reports uncaught errors', async () => {
    let tried = 0;
    const late = small(() => {
      tried += 1;
      if (tried === 3) process.emit('unhandledRejection', new Error('late'), Promise.resolve());
    });
    expect(await late.run(10, seed)).toContain('late');
  });
});
