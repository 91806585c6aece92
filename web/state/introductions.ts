/**
 * Tabs with an inspector introduce themselves to each other, also while their panels are closed. Invariant: an introduction
 * travels only by presence, so no item grows, and the keeper of a sealed room cannot read it. To introduce a tab, its inspector reads
 * the store's view once, even if it is hidden.
 */
import type { NodeId, Store } from '../../src/api/api.ts';
import { onAbort } from '../../src/async/on-abort.ts';
import { deviceOf } from '../../src/collection/item/stamp.ts';
import { newEditorOf } from '../../src/collection/surroundings.ts';
import { openPresence, type Presence } from '../../src/presence/open-presence.ts';
import { inspectorPresence } from '../../src/presence/states.ts';
import { openUserName } from '../../src/room/names/user-name.ts';
import type { DeleteListener } from '../../src/store/extensions/open-collection.ts';
import { attachmentsOf } from '../../src/store/internals.ts';
import { parse, parseJson } from '../../src/wire/validation/parse.ts';
import * as v from '../../src/wire/validation/valibot.ts';
import { type Deletion, deletionOf, deletionSchema } from './deletions.ts';
import { deviceNotes } from './device-notes.ts';
import type { Remembered } from './remembered.ts';

const toldSchema = v.object({
  /** The user's name, or ''. */
  name: v.string(),
  zone: v.string(),
  /** The node's name in the stamps of items. */
  storage: v.string(),
  /** Its latest names in the dots of versions. */
  actors: v.array(v.string()),
  /** Its latest deletions of items, the oldest first. */
  deletions: v.array(deletionSchema),
});
/** `seenAt`: the wall time in ms at which the tab was last known to be present. */
const heardSchema = v.object({ ...toldSchema.entries, seenAt: v.number() });

export type Introduction = v.InferOutput<typeof heardSchema>;

const mostActors = 16;
/** In characters of JSON. A presence is small. */
const deletionsLength = 2000;

/** The last deletion of each item, for as many of the latest items as fit. */
function latestOf(deletions: readonly Deletion[]): Deletion[] {
  const latest = deletions.filter(([item], at) => at === deletions.findLastIndex(([other]) => other === item));
  while (JSON.stringify(latest).length > deletionsLength) latest.shift();
  return latest;
}

/** By the signal `closed`, which all copies of a store share. */
const byStore = new WeakMap<AbortSignal, Introductions>();

export class Introductions {
  /** The last introduction of each node, with this one. They outlast the tab. */
  readonly all = new Map<NodeId, Introduction>();
  readonly #saved: Remembered;
  readonly #closing = new AbortController();
  #present: ReadonlyMap<NodeId, object> = new Map();
  #users = 0;

  /** The nodes whose introductions arrive now. */
  get present(): NodeId[] {
    return [...this.#present.keys()];
  }

  /** A store has one, until the signals of all callers have aborted. */
  static of(store: Store<unknown>, signal: AbortSignal): Introductions {
    const shared = byStore.get(store.closed) ?? new Introductions(store);
    byStore.set(store.closed, shared);
    shared.#users += 1;
    onAbort([signal, store.closed], () => {
      shared.#users -= 1;
      if (shared.#users > 0) return;
      byStore.delete(store.closed);
      shared.#closing.abort();
    });
    return shared;
  }

  private constructor(store: Store<unknown>) {
    this.#saved = deviceNotes(store, 'introductions');
    for (const [node, text] of this.#saved.all) {
      const heard = parseJson(heardSchema, text);
      if (heard) this.all.set(node, heard);
    }
    void this.#start(store);
  }

  async #start(store: Store<unknown>): Promise<void> {
    const { signal } = this.#closing;
    // A view would make the node start before the page's first paint.
    await attachmentsOf(store).starting();
    if (signal.aborted || store.closed.aborted) return;
    const presence = openPresence<object>(store, { name: inspectorPresence });
    onAbort([signal], presence.close);
    presence.subscribe((present) => this.#hear(present));
    if (typeof addEventListener === 'function')
      addEventListener('pagehide', () => this.#hear(this.#present), { signal });
    this.#introduce(store, presence);
  }

  #introduce(store: Store<unknown>, presence: Presence<object>): void {
    const { id, zone, actor } = store.view().self;
    const earlier = this.all.get(id);
    const actors = [...new Set([...(earlier?.actors ?? []), actor])].slice(-mostActors);
    const storage = deviceOf(newEditorOf(store)) ?? '';
    const user = openUserName();
    let deletions = earlier?.deletions ?? [];
    const tell = (): void => {
      try {
        presence.set({ name: user.snapshot(), zone, storage, actors, deletions });
      } catch {
        // A store without the key of its sealed room cannot have a state.
      }
    };
    const deleted: DeleteListener = ({ key, siblings }) => {
      deletions = latestOf([...deletions, deletionOf(key, siblings)]);
      tell();
    };
    const listeners = attachmentsOf(store).deleteListeners().add(deleted);
    const unsubscribe = user.subscribe(tell);
    onAbort([this.#closing.signal], () => {
      listeners.delete(deleted);
      unsubscribe();
    });
  }

  /** A tab that has just gone was present until now. */
  #hear(present: ReadonlyMap<NodeId, object>): void {
    const heard = [...new Map([...this.#present, ...present])].flatMap(([node, state]) => {
      const told = parse(toldSchema, state);
      if (!told) return [];
      // A node whose browser allows no storage no longer knows what it told before.
      const earlier = this.all.get(node);
      const actors = [...new Set([...(earlier?.actors ?? []), ...told.actors])].slice(-mostActors);
      const deletions = latestOf([...(earlier?.deletions ?? []), ...told.deletions]);
      return [[node, { ...told, actors, deletions, seenAt: Date.now() }] as const];
    });
    this.#present = present;
    for (const [node, introduction] of heard) this.all.set(node, introduction);
    this.#saved.add(heard.map(([node, introduction]) => [node, JSON.stringify(introduction)]));
  }
}
