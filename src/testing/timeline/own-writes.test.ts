import { expect, test, vi } from 'vitest';
import { createSealedSecret, json } from '../../index.ts';
import { search } from '../search/index.ts';
import { followWrites } from './own-writes.ts';

test.each([undefined, createSealedSecret()])(
  'stored values are reported without a call of the codec',
  async (secret) => {
    const values = [['tea'], { milk: 2 }, 'rum', 5, null];
    const decode = vi.fn(json().decode);
    const reported: unknown[] = [];
    const addedCalls: number[] = [];
    await search({
      store: { codec: { ...json(), decode }, ...(secret && { secret }) },
      open: (store) => store,
      actions: {
        async write(store) {
          const note = () => addedCalls.push(-decode.mock.calls.length) > 0;
          followWrites(Object(store), 'stored', note);
          followWrites(Object(store), 'stored', ({ json }) => {
            addedCalls.push((addedCalls.pop() ?? 0) + decode.mock.calls.length);
            return reported.push(JSON.parse(json ?? '')) > 0;
          });
          for (const [at, value] of values.entries()) await store.put(`key ${at}`, value);
        },
      },
      read: () => 0,
      check: () => true,
      steps: [{ action: 'write', tab: 1, id: 1 }],
    });
    expect([reported, addedCalls]).toEqual([values, values.map(() => 0)]);
  },
);
