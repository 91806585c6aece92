import type { ReactiveController } from 'lit';
import { expect, test, vi } from 'vitest';
import { json } from '../api/codec.ts';
import { ClosedError } from '../api/errors.ts';
import { nextTask } from '../async/next-task.ts';
import { union } from '../reconcile/union.ts';
import { MemoryStorage } from '../testing/memory-storage.ts';
import { MemoryHub } from '../testing/memory-transport.ts';
import { KeyController, StoreController } from './lit.ts';

/** Updates its controllers like a component of Lit: a moment later, and once for all requests until then. */
class Host {
  readonly #controllers: ReactiveController[] = [];
  #update: Promise<void> | undefined;
  readonly updateComplete = Promise.resolve(true);

  addController(controller: ReactiveController): void {
    this.#controllers.push(controller);
  }

  removeController(): void {}

  requestUpdate(): void {
    this.#update ??= Promise.resolve().then(() => {
      this.#update = undefined;
      for (const controller of this.#controllers) controller.hostUpdate?.();
    });
  }

  connect(): void {
    for (const controller of this.#controllers) controller.hostConnected?.();
    this.requestUpdate();
  }

  disconnect(): void {
    for (const controller of this.#controllers) controller.hostDisconnected?.();
  }
}

class List extends Host {
  room: 'kitchen' | 'garden' = 'kitchen';
  key = 'list';
  readonly #hub = new MemoryHub();
  readonly #portsOf = () => ({ transport: this.#hub.transport(), storage: new MemoryStorage() });
  readonly #ports = { kitchen: this.#portsOf(), garden: this.#portsOf() };
  readonly #signaling = 'ws://127.0.0.1:7420';
  readonly opening = new StoreController(this, () => ({
    room: this.room,
    signaling: this.#signaling,
    codec: json<string[]>(),
    ports: this.#ports[this.room],
  }));
  readonly list = new KeyController(this, () => [this.opening.store, this.key], union);
}

test('the controllers of a component follow the room and the key that it names', async () => {
  const component = new List();
  const { opening, list } = component;
  expect([opening.state, list.state, list.value]).toEqual(['opening', 'loading', []]);
  await expect(list.update(() => ['tea'])).rejects.toThrow('not open yet');
  component.connect();
  await vi.waitFor(() => expect(list.state).toBe('ready'));
  await list.update((siblings) => [...union(siblings), 'tea']);
  await vi.waitFor(() => expect(list.value).toEqual(['tea']));
  const { value } = list;
  expect(list.value).toBe(value);

  // Lit moves a component by taking it out and putting it in again.
  const { store } = opening;
  component.disconnect();
  component.connect();
  await nextTask();
  expect(opening.store === store).toBe(true);
  expect(list.value).toBe(value);

  component.key = 'other';
  component.requestUpdate();
  await vi.waitFor(() => expect([list.state, list.value]).toEqual(['ready', []]));
  component.room = 'garden';
  component.requestUpdate();
  await vi.waitFor(() => expect(opening.store !== store && list.state === 'ready').toBe(true));
  // A store closes in a later task, and the next one may be ready before that.
  await vi.waitFor(() => expect(store?.get('list')).rejects.toThrow(ClosedError));
  const last = opening.store;
  component.disconnect();
  await vi.waitFor(() => expect(last?.get('list')).rejects.toThrow(ClosedError));
});
