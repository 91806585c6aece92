/** The public types of the search, which `ring.play` shares. */
import type { Store, StoreOptions } from '../../api/api.ts';

/** An action or a fault. Tabs are numbered from 1, and the faults are those of the Playwright fixture. */
export type Step = (
  | { readonly action: string; readonly tab: number; readonly id: number }
  | { readonly fault: 'cut' | 'cutOneWay'; readonly groups: readonly (readonly number[])[] }
  | { readonly fault: 'slow'; readonly groups: readonly (readonly number[])[]; readonly ms: number }
  | { readonly fault: 'heal' }
  | { readonly fault: 'reload' | 'crash'; readonly tab: number }
  /** `stall`: the tab runs no code for this time. `clock`: its clock is this far ahead from now on. */
  | { readonly fault: 'stall' | 'clock'; readonly tab: number; readonly ms: number }
) & {
  /** The next step begins so many ms after this one. Without it, this one ends first, and tabs without a fault sync. */
  readonly nextMs?: number;
};

/** Says which history to play. A failure prints these options. */
export interface HistoryOptions {
  /** A whole number that decides the steps and their picks; default 1. */
  readonly seed?: number | undefined;
  /** From 2 to 8; default 3. */
  readonly tabs?: number | undefined;
  /** How many steps the seed chooses, by default 12; or the steps themselves. */
  readonly steps?: number | readonly Step[] | undefined;
}

/** The second argument of an action. */
export interface ActionContext {
  /** No other action of the history has this number. */
  readonly id: number;
  readonly tab: number;
  /** Chooses an element by the seed. If there is none, it ends the action, which then does not count. */
  pick<E>(this: void, choices: Iterable<E>): E;
}

/** One call of an action. */
export interface Call {
  readonly action: string;
  readonly id: number;
  readonly tab: number;
  /** The results of its calls of `pick`. */
  // biome-ignore lint/suspicious/noExplicitAny: each action has types of its own, which the check knows.
  readonly picks: readonly any[];
  /** The value that it has returned, if any. */
  // biome-ignore lint/suspicious/noExplicitAny: as above.
  readonly result?: any;
  /** The error that it has thrown, if any. */
  readonly error?: unknown;
}

/** The calls of a history, in the order in which they began. */
export interface Calls {
  /** These have returned, and their tab has saved their writes. They must have happened. */
  readonly acknowledged: readonly Call[];
  /** These have thrown, or their tab has ended first. They may have happened. */
  readonly uncertain: readonly Call[];
}

/** An application's actions, and the check of their result. `App`: the object through which the test uses one tab. */
export interface Model<App, State> {
  readonly actions: Readonly<Record<string, (app: App, context: ActionContext) => unknown>>;
  /** The data that a tab shows. After the last step, all tabs must come to deeply equal results. */
  readonly read: (app: App) => State | PromiseLike<State>;
  /** Gets that result, and throws if it is wrong. */
  readonly check: (state: State, calls: Calls) => unknown;
}

/** The options of `search`. */
export interface SearchOptions<App, State, T = Uint8Array> extends Model<App, State>, HistoryOptions {
  /** For `openStore`, such as `codec`. */
  readonly store?: Pick<StoreOptions<T>, 'codec' | 'secret' | 'replication' | 'durability' | 'underQuorum'> | undefined;
  /** Opens the application in a tab. It runs again after each reload and crash. */
  readonly open: (store: Store<T>, context: { readonly tab: number }) => App | PromiseLike<App>;
  /** How many histories to play, with the seeds from `seed` on. Default: 100, or 1 if `seed` or a list of `steps` is given. */
  readonly runs?: number | undefined;
}
