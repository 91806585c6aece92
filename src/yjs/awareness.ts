/** Awareness as presence: each tab publishes the awareness update of its own client, and the store says who is here. */

import {
  type Awareness,
  applyAwarenessUpdate,
  encodeAwarenessUpdate,
  removeAwarenessStates,
} from 'y-protocols/awareness';
import { limits as storeLimits } from '../core/limits.ts';
import { openPresence, type Presence, ValueTooLargeError } from '../index.ts';
import { fromBase64, toBase64 } from '../wire/base64.ts';
import { limits } from './limits.ts';

interface State {
  readonly client: number;
  /** In base64. */
  readonly update: string;
}

/** By store, the published states with their bytes. The one that has changed last is last. */
const published = new WeakMap<AbortSignal, Map<Presence<State>, number>>();

/** About what a state takes in a presence beside its name and its JSON in base64. */
const overheadBytes = 48;

const namesInError = 10;

export class SharedAwareness {
  readonly #awareness: Awareness;
  readonly #presence: Presence<State>;
  readonly #origin: unknown;
  readonly #report: (error: unknown) => void;
  /** The states of other tabs that the awareness has got. */
  #applied = new Set<State>();
  #isCutShort = false;
  readonly #published: Map<Presence<State>, number>;
  readonly #name: string;
  #isClosed = false;
  #lastText = '{}';

  constructor(
    store: Parameters<typeof openPresence>[0],
    name: string,
    awareness: Awareness,
    origin: unknown,
    report: (error: unknown) => void,
  ) {
    this.#awareness = awareness;
    this.#origin = origin;
    this.#report = report;
    this.#name = name;
    this.#published = published.get(store.closed) ?? new Map();
    published.set(store.closed, this.#published);
    const accepts = ({ client, update }: State): boolean =>
      Number.isInteger(client) && client !== awareness.clientID && typeof update === 'string';
    this.#presence = openPresence<State>(store, { name, accepts });
    this.#presence.subscribe((states) => this.#apply(new Set(states.values())));
    // Other awarenesses ignore the clock 0, and no renewal follows.
    if (awareness.meta.get(awareness.clientID)?.clock === 0) awareness.setLocalState(awareness.getLocalState());
    awareness.on('update', this.#updated);
    // The caller can listen to errors first.
    queueMicrotask(() => this.#isClosed || this.#publish());
  }

  /** Removes this tab for the others, and the others here. */
  close(): void {
    this.#awareness.off('update', this.#updated);
    this.#presence.close();
    this.#published.delete(this.#presence);
    this.#isClosed = true;
  }

  readonly #updated = (clients: Record<'added' | 'updated' | 'removed', number[]>): void => {
    if (Object.values(clients).flat().includes(this.#awareness.clientID) && !this.#isNeedlessRenewal) this.#publish();
  };

  /** An awareness repeats its state every 15 s. Presence needs no such renewals, and each would wake the keeper ([SLEEP-6]). */
  get #isNeedlessRenewal(): boolean {
    return this.#published.has(this.#presence) && textOf(this.#awareness.getLocalState()) === this.#lastText;
  }

  /** If the state is too large, its longest fields stay behind. So a picture of the user does not stop the cursor. */
  #publish(): void {
    const state = this.#awareness.getLocalState();
    try {
      if (!this.#makeRoom(state)) return;
      if (lengthOf(state) <= storeLimits.presenceBytes && this.#fits(state)) {
        this.#isCutShort = false;
        return;
      }
      const fields = Object.entries(state ?? {})
        .map((field) => ({ field, length: field[0].length + lengthOf(field[1]) }))
        .sort((one, other) => other.length - one.length);
      let rest = fields.reduce((sum, { length }) => sum + length, 0);
      const left: string[] = [];
      for (const { field, length } of fields) {
        rest -= length;
        left.push(JSON.stringify(field[0]));
        if (rest > storeLimits.presenceBytes) continue;
        if (this.#fits(Object.fromEntries(fields.slice(left.length).map((each) => each.field)))) break;
      }
      if (this.#isCutShort) return;
      this.#isCutShort = true;
      throw new ValueTooLargeError(
        `the awareness state is too large for this tab's presence, so other tabs get it without ${left.slice(0, namesInError).join(', ')}${left.length > namesInError ? ' and more' : ''}: ` +
          'keep it below 3,000 bytes of JSON, and put large values into the document',
      );
    } catch (error) {
      this.#report(error);
    }
  }

  /** A state that has changed displaces those of the documents that have rested for longest. Returns whether it has a place. */
  #makeRoom(state: object | null): boolean {
    const text = textOf(state);
    const hasChanged = text !== this.#lastText;
    this.#lastText = text;
    if (!hasChanged && this.#published.has(this.#presence)) return true;
    this.#published.delete(this.#presence);
    if (state === null) return true;
    const bytes = (4 / 3) * new TextEncoder().encode(this.#name + text).length + overheadBytes;
    let all = [...this.#published.values()].reduce((sum, each) => sum + each, bytes);
    for (const [other, its] of this.#published) {
      if (all <= limits.awarenessBytes) break;
      if (!hasChanged) return false;
      other.set(undefined);
      this.#published.delete(other);
      all -= its;
    }
    this.#published.set(this.#presence, bytes);
    return true;
  }

  #fits(state: object | null): boolean {
    const client = this.#awareness.clientID;
    const bytes = state && encodeAwarenessUpdate(this.#awareness, [client], new Map([[client, state]]));
    try {
      this.#presence.set(bytes ? { client, update: toBase64(bytes) } : undefined);
      return true;
    } catch (error) {
      if (error instanceof ValueTooLargeError) return false;
      // The presence has closed with its store.
      return true;
    }
  }

  #apply(states: Set<State>): void {
    const before = this.#applied;
    this.#applied = states;
    const here = new Set([...states].map(({ client }) => client));
    const gone = [...before].map(({ client }) => client).filter((client) => !here.has(client));
    removeAwarenessStates(this.#awareness, gone, this.#origin);
    // A tab that returns after a partition has its old clock, which the awareness would ignore.
    for (const client of gone) this.#awareness.meta.delete(client);
    for (const state of states) {
      if (before.has(state)) continue;
      // Presence keeps the order of states. A new awareness of the same document begins its clock anew.
      const meta = this.#awareness.meta.get(state.client);
      if (meta) meta.clock = -1;
      try {
        applyAwarenessUpdate(this.#awareness, fromBase64(state.update), this.#origin);
        const applied = this.#awareness.meta.get(state.client);
        if (applied) applied.lastUpdated = Number.POSITIVE_INFINITY;
      } catch (error) {
        this.#report(error);
      }
    }
  }
}

/** A value that overflows the stack counts as one that is too long for a presence. */
function textOf(value: unknown): string {
  try {
    return JSON.stringify(value) ?? '';
  } catch (error) {
    if (error instanceof TypeError) throw error;
    return ' '.repeat(storeLimits.presenceBytes + 1);
  }
}

const lengthOf = (value: unknown): number => textOf(value).length;
