/**
 * A teacher's room, as one tab takes part in it. Invariant: the page follows only commands that the teacher has signed, and none that is
 * older than one that it has heard.
 *
 * The store itself lets any node change N, R and W. So the teacher signs them, and the teacher's tab undoes all other changes.
 */
import type { RingConfig, Store } from '../../src/index.ts';
import { commandKey, isCutCommand } from '../state/network-partition.ts';
import { isOutageCommand, outageKey } from '../state/outages.ts';
import { type Authority, type Command, RoomCommands } from '../state/room-commands.ts';
import {
  type Deed,
  isQuorumsCommand,
  isViewCommand,
  type Quorums,
  type QuorumsCommand,
  quorumsKey,
  type ViewCommand,
  viewKey,
} from './commands.ts';
import { canSign, isKeyOf, isSigned, sign } from './signatures.ts';

/** As the page founds a ring. */
const founded: Quorums = { n: 3, r: 2, w: 2 };
/** A change by another tab of the teacher may arrive a moment before its command. */
const undoMs = 1000;

export class Classroom implements Authority {
  /** The teacher's key; undefined in a pupil's tab. */
  readonly key: string | undefined;
  /** `key`: the link has a key that is not this room's. `http`: this browser cannot check signatures. */
  readonly problem: 'key' | 'http' | undefined;
  /** The teacher's last command, and the address that the teacher looks at. */
  deed: Deed | undefined;
  hash: string | undefined;
  readonly #room: string;
  readonly #store: Store<unknown>;
  readonly #closing = new AbortController();
  readonly #quorums: RoomCommands<QuorumsCommand>;
  readonly #views: RoomCommands<ViewCommand>;
  readonly #others: readonly { dispose(): void }[];
  /** The time of the latest signed command of each key. */
  readonly #latest = new Map<string, number>();
  /** The last N, R and W of the teacher, and the version of the settings that was last compared with them. */
  #signed: Quorums | undefined;
  #guarded = 0;
  #undo: ReturnType<typeof setTimeout> | undefined;
  #leading = Promise.resolve();

  /** `given`: the key of the link, if it has one. */
  static async open(room: string, given: string | undefined, store: Store<unknown>, changed: () => void) {
    const key = given !== undefined && (await isKeyOf(room, given)) ? given : undefined;
    return new Classroom(room, key, !canSign() ? 'http' : key === given ? undefined : 'key', store, changed);
  }

  private constructor(
    room: string,
    key: string | undefined,
    problem: Classroom['problem'],
    store: Store<unknown>,
    changed: () => void,
  ) {
    this.#room = room;
    this.key = key;
    this.problem = problem;
    this.#store = store;
    const done = (deed: Deed): void => {
      if (deed.at >= (this.deed?.at ?? 0)) this.deed = deed;
      changed();
    };
    const set = (command: QuorumsCommand): void => {
      this.#signed = command;
      this.#restoreSoon();
      done(command);
    };
    const looked = ({ hash }: ViewCommand): void => {
      this.hash = hash;
      changed();
    };
    this.#quorums = new RoomCommands(store, quorumsKey, isQuorumsCommand, set, this);
    this.#views = new RoomCommands(store, viewKey, isViewCommand, looked, this);
    this.#others = [
      new RoomCommands(store, commandKey, isCutCommand, done, this),
      new RoomCommands(store, outageKey, isOutageCommand, done, this),
    ];
    store.addEventListener('membership', this.#guard, { signal: this.#closing.signal });
    this.#guard();
  }

  get mayCommand(): boolean {
    return this.key !== undefined;
  }

  async sign<C extends Command>(key: string, command: C): Promise<C> {
    if (this.key === undefined) throw new Error('only the teacher’s link gives commands to this room');
    return { ...command, signed: await sign(this.key, JSON.stringify([key, command])) };
  }

  async accepts(key: string, { signed, ...command }: Command): Promise<boolean> {
    if (typeof signed !== 'string' || !(await isSigned(this.#room, JSON.stringify([key, command]), signed)))
      return false;
    if (command.at < (this.#latest.get(key) ?? 0)) return false;
    this.#latest.set(key, command.at);
    return true;
  }

  async configure(change: Partial<RingConfig>): Promise<void> {
    const { n, r, w } = { ...this.#store.view().ring, ...change };
    // First, so that values which the store refuses are not signed.
    await this.#store.configure(change);
    if ((change.n ?? change.r ?? change.w) === undefined) return;
    this.#signed = { n, r, w };
    await this.#quorums.tell({ type: 'quorums', n, r, w });
  }

  /** Tells the pupils what the teacher looks at. If that fails, they get the next view. */
  lead(hash: string): void {
    this.#leading = this.#leading.then(() => this.#views.tell({ hash })).catch(() => undefined);
  }

  dispose(): void {
    this.#closing.abort();
    clearTimeout(this.#undo);
    for (const commands of [this.#quorums, this.#views, ...this.#others]) commands.dispose();
  }

  readonly #guard = (): void => {
    const { version } = this.#store.view().ring.config;
    if (version !== this.#guarded) this.#restoreSoon();
    this.#guarded = version;
  };

  /** If it fails, the next change is checked again. */
  #restoreSoon(): void {
    clearTimeout(this.#undo);
    if (this.mayCommand) this.#undo = setTimeout(() => this.#restore().catch(() => undefined), undoMs);
  }

  async #restore(): Promise<void> {
    const { n, r, w } = this.#signed ?? (await this.#quorums.newest()) ?? founded;
    const { ring } = this.#store.view();
    if (ring.n !== n || ring.r !== r || ring.w !== w) await this.#store.configure({ n, r, w });
  }
}
