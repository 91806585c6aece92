/**
 * Says which part of a node takes each input, request, message and timer. A part enters its own kinds in its method `register`. So a search for
 * `messages.handle` lists the receivers of all messages.
 * The invariant: a kind has one handler. Other parts may *intercept* it: they see it first, and take it by returning true.
 */
import { assert } from '../basics/assert.ts';
import type { ClientRequest } from '../client-requests.ts';
import type { NodeId } from '../ids.ts';
import type { Message } from '../message.ts';
import type { Input } from '../ready.ts';
import type { CallOwner, PeerPurpose } from './calls.ts';
import type { Timer } from './timers.ts';

type Handler<Item, Context> = (item: Item, context: Context) => unknown;

const none: readonly never[] = [];

class Table<Tag extends string, Item extends Record<Tag, string>, Context = void> {
  readonly #tag: Tag;
  readonly #handlers = new Map<string, Handler<never, Context>>();
  readonly #interceptors = new Map<string, readonly Handler<never, Context>[]>();

  constructor(tag: Tag) {
    this.#tag = tag;
  }

  handle<Kind extends Item[Tag]>(kinds: Kind | Kind[], handler: Handler<Item & Record<Tag, Kind>, Context>): void {
    for (const kind of typeof kinds === 'string' ? [kinds] : kinds) {
      assert(!this.#handlers.has(kind), `one part handles '${kind}'`);
      this.#handlers.set(kind, handler);
    }
  }

  /** Interceptors run in the order in which they were registered. */
  intercept<Kind extends Item[Tag]>(kinds: Kind | Kind[], handler: Handler<Item & Record<Tag, Kind>, Context>): void {
    for (const kind of typeof kinds === 'string' ? [kinds] : kinds)
      this.#interceptors.set(kind, [...(this.#interceptors.get(kind) ?? []), handler]);
  }

  has(kind: Item[Tag]): boolean {
    return this.#handlers.has(kind);
  }

  /** An item that no part handles is dropped. `after`: an interceptor that has taken the item earlier, and now passes it on. */
  dispatch(item: Item, context: Context, after?: Handler<never, Context>): void {
    const kind = item[this.#tag];
    const interceptors = this.#interceptors.get(kind) ?? none;
    for (let at = after ? interceptors.indexOf(after) + 1 : 0; at < interceptors.length; at++)
      if (interceptors[at]?.(item as never, context) === true) return;
    this.#handlers.get(kind)?.(item as never, context);
  }
}

/** The id to reply to, and how the request came. */
export type Asking = Pick<Input & { type: 'request' }, 'id' | 'mayWait' | 'mayAbort' | 'isBulk' | 'isFollowed'>;

export class Handlers {
  readonly inputs = new Table<'type', Input>('type');
  readonly requests = new Table<'kind', ClientRequest, Asking>('kind');
  /** The context is the sender. */
  readonly messages = new Table<'type', Message, NodeId>('type');
  readonly timers = new Table<'kind', Timer>('kind');
  /** The part that gets the answers and the timers of each kind of call. */
  readonly callers = new Map<PeerPurpose, CallOwner>();
}

/** A part that takes inputs. It gets the node's other parts, of which its type names those that it uses. */
export interface Registrant<Parts> {
  readonly register: (on: Handlers, parts: Parts) => void;
}
