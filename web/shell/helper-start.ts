/**
 * Adds the helper tabs: when the user asks, and by itself for a lone visitor. Invariant: it adds them by itself only in a room that
 * this tab has made, that has never had another member, and whose server answers. So helpers never stand in for tabs that are away.
 */
import type { ReactiveControllerHost } from 'lit';
import type { Store } from '../../src/index.ts';
import { isAlone } from '../state/reachability.ts';
import type { OpenSession } from '../state/room-controller.ts';

type Host = Pick<ReactiveControllerHost, 'requestUpdate'>;
type Room = Pick<OpenSession, 'room' | 'real' | 'view' | 'helpers'>;

/** The helpers keep all data of the room in memory, three times. */
const mostKeys = 1000;
/** If the helpers take longer, the page shows the room without them until they come. */
const longestWaitMs = 3000;

export const mayAddHelpers = ({ view, helpers }: Room): boolean => !helpers && isAlone(view) && view.keys <= mostKeys;

export class HelperStart {
  /** Why the helpers did not come. */
  error: unknown;
  /** Whether the page waits for the helpers, so that a first visit does not begin with a ring of one. */
  isAwaited = false;
  readonly #host: Host;
  readonly #open: () => Promise<void>;
  /** The room in which helpers start by themselves. */
  #room = storedRoom();
  /** The stores of rooms that the page has shown, and those for which it has started the helpers. */
  readonly #shown = new WeakSet<Store<unknown>>();
  readonly #started = new WeakSet<Store<unknown>>();

  /** `open` adds the helpers to the room that the page shows. */
  constructor(host: Host, open: () => Promise<void>) {
    this.#host = host;
    this.#open = open;
  }

  /** This tab has just made the room. */
  made(room: string): void {
    this.#keep(room);
  }

  /** Takes each new session, before the page shows it. */
  follow(session: Room): void {
    if (session.room !== this.#room || session.helpers) return;
    const { real, view } = session;
    const isFirstLook = !this.#shown.has(real);
    this.#shown.add(real);
    if (view.members.length > 1) return this.#keep(undefined);
    if (this.#started.has(real) || view.signaling !== 'open' || !mayAddHelpers(session)) return;
    this.#started.add(real);
    this.isAwaited = isFirstLook;
    const late = setTimeout(this.#stopWaiting, longestWaitMs);
    void this.add().then(() => clearTimeout(late));
  }

  async add(): Promise<void> {
    this.error = undefined;
    try {
      await this.#open();
    } catch (error) {
      this.error = error;
    }
    this.#stopWaiting();
  }

  /** The helpers do not come back by themselves. */
  remove({ helpers, room }: Room): void {
    if (room === this.#room) this.#keep(undefined);
    helpers?.leave();
  }

  readonly #stopWaiting = (): void => {
    this.isAwaited = false;
    this.#host.requestUpdate();
  };

  #keep(room: string | undefined): void {
    this.#room = room;
    try {
      if (room === undefined) sessionStorage.removeItem(entry);
      else sessionStorage.setItem(entry, room);
    } catch {
      // Storage is forbidden here: after a reload, the user adds the helpers.
    }
  }
}

const entry = 'tabring/own-room';

function storedRoom(): string | undefined {
  try {
    return sessionStorage.getItem(entry) ?? undefined;
  } catch {
    return undefined;
  }
}
