/** The little that all measured stores have in common, in a page. */

export interface Replica {
  /** Resolves when the store takes the write as done. */
  put(key: string, value: string): Promise<unknown>;
  putAll(entries: readonly (readonly [key: string, value: string])[]): Promise<unknown>;
  /** Whether a read finds the key now. */
  finds(key: string): Promise<boolean>;
  /** How many keys have come to this tab. */
  held(): number;
  /** If `putAll` does not wait for the disks of other tabs: how many keys this tab has committed. */
  committed?(): number;
  /** If not all tabs hold each key: how many do, and how many keys this tab has not given away. */
  readonly copies?: { readonly ofEach: number; here(): number };
}

/** `changed` is called with each key that comes from another tab, and perhaps with others. */
export type Contender = (room: string, signaling: string, changed: (key: string) => void) => Promise<Replica>;

/** The query of a measured page. */
export interface Visit {
  readonly room: string;
  readonly signaling: string;
  /** Of a sealed room. Only Tabring has those. */
  readonly secret?: string;
  /** So many keys, or items, are in the room. */
  readonly keys: number;
}

/** The times of a tab that opens, in ms since its page was requested. */
export interface Arrival {
  /** Its script runs. */
  readonly script: number;
  /** It holds all keys, or shows all items; null if it has waited for them in vain. */
  readonly all: number | null;
}

/** The same for a page with keys. */
export interface KeysArrival extends Arrival {
  /** Its first put is done. */
  readonly put: number;
  /** It has read a key that was there. */
  readonly first: number;
  readonly all: number;
}

declare global {
  /** Of page.ts. */
  var contest: {
    readonly replica: Replica;
    /** So many keys with new values. */
    entries(prefix: string, count: number): readonly (readonly [key: string, value: string])[];
    write(prefix: string, count: number): Promise<unknown>;
    /** Resolves when this key changes. */
    changeOf(key: string): Promise<void>;
  };
}
