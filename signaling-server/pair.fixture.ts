/** Two clients in one room, for the tests of each host. */
import { expect } from 'vitest';
import { TestClient } from '../src/server/test-client.ts';
import type { Signal } from '../src/wire/signaling/protocol.ts';

export const ann = 'aaaaaaaaaaaa';
export const bob = 'bbbbbbbbbbbb';
export const cat = 'cccccccccccc';
export const payload: Signal = { toInstance: '', attempt: 'a1', data: 'x' };

/** Two members of a room, which have heard all messages about their joins. */
export async function pair(url: string): Promise<[TestClient, TestClient]> {
  const first = await TestClient.join(url, 'room', ann);
  await first.hear();
  const second = await TestClient.join(url, 'room', bob);
  await second.hear();
  await first.hear();
  return [first, second];
}

/** The pair still works: a signal arrives, and no other message came before it. */
export async function expectUnharmed([first, second]: [TestClient, TestClient]): Promise<void> {
  first.say({ type: 'signal', to: bob, payload });
  expect(await second.hear()).toEqual({ type: 'signal', from: { id: ann, instance: 'one' }, payload });
  expect(first.unheard).toBe(0);
}
