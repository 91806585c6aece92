/** An application that uses every entry point, to check the types. */
import type { ReactiveControllerHost } from 'lit';
import {
  type AddWinsMap,
  type AlarmCode,
  addWinsMap,
  json,
  openStore,
  QuorumError,
  type Store,
  type StoreOptions,
} from 'tabring';
import worker, { type Environment } from 'tabring/cloudflare';
import { CollectionController } from 'tabring/lit';
import { useCollection, useKey, usePresence, useStore } from 'tabring/react';
import { makePlan, type Outcome, type Plan, simulate, type Violation } from 'tabring/sim';
import { MemoryDisk, MemoryHub, MemoryStorage } from 'tabring/testing';
import * as v from 'valibot';

const options: StoreOptions<AddWinsMap> = {
  room: 'kitchen',
  signaling: 'ws://127.0.0.1:7420',
  codec: json<AddWinsMap>(),
  ports: { transport: new MemoryHub().transport(), storage: new MemoryStorage(new MemoryDisk()) },
};

export async function shop(): Promise<readonly string[]> {
  const store: Store<AddWinsMap> & AsyncDisposable = await openStore(options);
  store.addEventListener('change', ({ detail }) => console.log(detail.key.length));
  const alarms: AlarmCode[] = [];
  store.addEventListener('alarm', ({ detail }) => alarms.push(detail.code));
  const { acks } = await store.put('cart', addWinsMap.emptyMap()).catch((error: unknown) => {
    throw error instanceof QuorumError ? new Error('under quorum') : error;
  });
  // @ts-expect-error: the codec takes carts, and a number is not a cart.
  await store.put('cart', 1);
  await store[Symbol.asyncDispose]();
  return acks;
}

export function useCart(): AddWinsMap {
  const { store } = useStore({ room: 'kitchen', signaling: 'ws://127.0.0.1:7420', codec: json<AddWinsMap>() });
  const { value, update } = useKey(store, 'cart', addWinsMap.addWins);
  // @ts-expect-error: the codec takes carts, and a number is not a cart.
  void update(() => 1);
  return value;
}

const schema = v.object({ title: v.string(), likes: v.optional(v.number(), 0) });

export function useLikes(host: ReactiveControllerHost): (number | string | undefined)[] {
  const { store } = useStore({ room: 'kitchen', codec: json<AddWinsMap>() });
  const hook = useCollection(store, 'todo/', { schema });
  const controller = new CollectionController(host, () => [store, 'todo/'], { schema });
  void hook.set('a', { title: 'tea' });
  void controller.set('a', { title: 'tea' });
  // @ts-expect-error: a title is no number.
  void hook.increment('a', 'title');
  // @ts-expect-error: a title is no number.
  void controller.patch('a', { title: 1 });
  const [person] = usePresence(store, { name: 'Ada' }).states.values();
  return [hook.items.get('a')?.likes.toFixed(), controller.items.get('a')?.likes.toFixed(), person?.name];
}

export function violationsOf(seed: number): readonly Violation[] {
  const plan: Plan = makePlan(seed, 6, 5000);
  const outcome: Outcome = simulate(plan, (line) => console.log(line));
  return outcome.violations;
}

/** A Worker with a route of its own. */
export const route = async (request: Request, environment: Environment): Promise<Response> =>
  request.url.endsWith('/api') ? new Response('mine') : worker.fetch(request, environment);
