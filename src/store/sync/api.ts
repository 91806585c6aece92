/** The public types of the sync state. Ids such as [SYNC-1] are rules of docs/SPEC.md. */
import type { NodeId } from '../../api/api.ts';
import type { ServerTrouble } from '../../api/server-trouble.ts';

/** Where the writes of this device are, and whether it is up to date. A device is a browser profile with all its tabs, or a `zone`. */
export interface SyncState {
  /**
   * 'device': some writes are unsynced, or this device has never been in step with another one. 'devices': other devices have all
   * writes. 'server': the keeper has them. 'checking': the store still reads the disk, and has found no unsynced write yet.
   */
  readonly saved: 'checking' | 'device' | 'devices' | 'server';
  /**
   * Whether this tab has a put, an edit, a file or an import under way, which may be on no disk yet. Meanwhile a page
   * must not say "saved", not even on this device. `openSync` always sets it.
   */
  readonly saving?: boolean;
  /** Set if this tab cannot save: its store has closed, its disk refuses writes, or a document is too large. A page must then say neither "saved" nor "saving". */
  readonly stopped?: true | undefined;
  /**
   * Set if this tab's database was deleted or has damaged records. `saved` does not cover the writes of a deleted database.
   * If damage has cost an unsynced write, it stays set after a reload, until `dismissLoss`.
   */
  readonly lost?: true | undefined;
  /**
   * The number of keys with a write or delete of this device that no other device is known to have ([SYNC-1]). If the room asks for a
   * keeper, only the keeper counts ([SYNC-3]).
   */
  readonly unsynced: number;
  /** Whom this tab reaches. 'nobody': it is online, and no other device is. 'offline': it does not reach the signaling server either. */
  readonly reach: 'keeper' | 'devices' | 'nobody' | 'offline';
  /** Set while there is a network, but no connection to the server. For 'login', offer `goToLogin`. */
  readonly server?: ServerTrouble | undefined;
  /**
   * The new address of a site that has moved. The store syncs with the server there, unless `server` is set. The page at that
   * address cannot read this one's data, so lead the user there only when nothing is unsynced, or with a backup.
   */
  readonly movedTo?: string | undefined;
  /**
   * 'none': the room asks for no keeper. 'absent': the keeper is out of reach, or the server has none. For 'refused' and 'full', the
   * alarm `keeper` says what to do.
   */
  readonly keeper: 'none' | 'connecting' | 'connected' | 'absent' | 'refused' | 'full';
  /** Set if the keeper refuses the room because the account's quota of rooms is used up, or because the room was deleted there. */
  readonly refusal?: 'quota' | 'deleted' | undefined;
  /** Whether this device came by an invitation, and has met nobody who has the room ([INV-3]). */
  readonly waiting: boolean;
  /** Whether the keeper says that the room's link was replaced, so that the user needs the new one ([KEEP-20]). */
  readonly replaced: boolean;
  /** Set while this device has begun to revoke the invitation, and does not know whether the keeper has done so ([SEC-21]). */
  readonly revoking?: true | undefined;
  /**
   * The number of keys that this device has from a revoked invitation, that the room lacks, and that a device which was shut out may have
   * written ([SEC-22]). Undefined if there are none. They stay on this device until `resolveSetAside`.
   */
  readonly setAside?: number | undefined;
  /** Set if this device also has the room under another invitation, and only the user can join the two. See `joinBranches` ([SEC-27], [SEC-31]). */
  readonly branched?: true | undefined;
  /** Set while a frozen tab blocks its database ([ID-12]). This tab may lack that tab's writes until the user shows or closes it. */
  readonly blocked?: true | undefined;
  /** Set while this tab's disk does not respond. Edits stay visible, and are saved when it responds. */
  readonly slowDisk?: true | undefined;
  /**
   * The wall time in ms at which this device last reached another one, or the keeper if the room asks for one, and had nothing unsynced.
   * While that lasts, it advances once a minute. Undefined if it never has.
   */
  readonly syncedAt: number | undefined;
  /**
   * Whether this tab has the writes of the other devices ([SYNC-13]). 'current': it has compared with the keeper, or in a room without one,
   * with all devices within reach. 'receiving': it still compares or fetches. 'stale': it reaches none of them. `openSync` always sets it.
   */
  readonly freshness?: 'receiving' | 'current' | 'stale';
  /**
   * The wall time in ms at which this tab last heard from them and was current. It survives a reload ([SYNC-14]). While the tab is
   * current, it advances once a minute. Undefined if the tab never was.
   */
  readonly heardAt?: number | undefined;
}

/** Another device of the room, or the keeper. */
export interface SyncDevice {
  /** Its zone; the id of its node if the zone is unknown. */
  readonly id: string;
  readonly nodes: readonly NodeId[];
  readonly isKeeper: boolean;
  readonly isReached: boolean;
  /** The wall time in ms at which this tab's node last heard from it; undefined if it never has. */
  readonly seenAt: number | undefined;
}

/** The result of `openSync`. It ends with its store. All methods also work apart from the object. */
export interface Sync {
  /** The present state. It is the same object until something changes. */
  snapshot(): SyncState;
  /** Calls the listener with the snapshot: at once, as Svelte expects, and after each change. Returns a function that ends this. */
  subscribe(listener: (state: SyncState) => void): () => void;
  /**
   * Resolves when no write is unsynced, including the puts, edits, files and imports that are under way. While this device is alone, that takes until it
   * meets another one. Rejects with a ClosedError, or the signal's reason.
   */
  whenSynced(options?: { signal?: AbortSignal | undefined }): Promise<void>;
  /** Ends `lost`, once the user has seen it. The damaged bytes stay on the disk. Rejects with a ClosedError. */
  dismissLoss(): Promise<void>;
  /** The unsynced keys, deleted ones too. The set does not change. A sealed room's records of data keys count only in `unsynced`. */
  keys(): ReadonlySet<string>;
  /** The other devices that are members of the ring or within reach. */
  devices(): SyncDevice[];
}
