/**
 * Lets a node serve requests before it has read its whole database, which would delay the start ([STO-7]). It loads the *entries* (each
 * key's metadata, without the values) in parts, those of the application's lists first. A key that a request needs is read out of turn.
 * The keeper may start from a *summary*, its saved Merkle roots. It then *defers* loading until some work needs all keys ([WAKE-1]).
 * The invariant: the node neither answers for a key nor writes to it before it knows what storage has of it.
 * Scenarios: sim/scenarios/opening.test.ts.
 */

import type { SlicedWork } from '../../step/slices.ts';
import type { Opened, OpenedEntry, StoredEntries } from '../../storage.ts';
import type { Disk } from '../capabilities/disk.ts';
import type { Entrance } from './entrance.ts';
import type { Replica } from './replica.ts';

export class EntryLoader {
  readonly #disk: Pick<Disk, 'read'>;
  readonly #replica: Replica;
  readonly #entrance: Pick<Entrance, 'enter'>;
  /** Parts that have come and are not loaded yet. `more`: further parts follow. */
  #parts: { readonly entries: StoredEntries; readonly completes?: string | undefined }[] = [];
  #more = false;
  /** The prefixes of which all keys are loaded. */
  #prefixes: string[] = [];
  #isReady = false;
  /** By key, what to run once the key is known. */
  readonly #waiting = new Map<string, (() => void)[]>();
  /** The work that waits until all keys are known. */
  readonly #waitingForAll: (() => void)[] = [];
  /** By prefix, the work that waits for its deferred keys. */
  readonly #waitingForPrefix = new Map<string, (() => void)[]>();
  /** Set while a message with several keys waits for them: the messages that have come since, in order. */
  #behind: (() => void)[] | undefined;
  readonly #askFor: (prefix: string) => void;
  #isDeferred = false;
  /** Grows with each part and each entry that has come from storage. */
  progress = 0;

  constructor(
    disk: Pick<Disk, 'read'>,
    replica: Replica,
    entrance: Pick<Entrance, 'enter'>,
    askFor = (_prefix: string): void => undefined,
  ) {
    this.#askFor = askFor;
    this.#entrance = entrance;
    this.#disk = disk;
    this.#replica = replica;
  }

  /** Storage was opened, for the first time or again. The waiting work stays, since the new storage answers the reads that the old one left open. */
  begin({ entries }: Opened, more: boolean): void {
    this.#parts = [{ entries }];
    this.#prefixes = [];
    this.#more = more;
    this.#isReady = false;
    this.#isDeferred = false;
  }

  /** The driver reads no further entries until `loadAll`. */
  defer(): void {
    this.#isDeferred = true;
  }

  loadAll(): void {
    if (this.#isDeferred) this.#askFor('');
    this.#isDeferred = false;
  }

  /** Whether the entries are on their way from the disk. */
  get isLoading(): boolean {
    return !this.#replica.isOpen && !this.#isDeferred;
  }

  add(entries: StoredEntries, more: boolean, completes?: string): void {
    this.#parts.push({ entries, completes });
    this.#more = more;
  }

  /** Whether the first part of the entries, which comes with the opening of the storage, is loaded. Then the node may join the ring. */
  get isReady(): boolean {
    return this.#isReady;
  }

  /** Whether parts wait to be loaded. */
  get isBehind(): boolean {
    return this.#parts.length > 0;
  }

  /** Loads the next part, and passes its entries to `show`. After the last part, the replica is open. */
  *take(show: (entries: StoredEntries) => void): SlicedWork {
    const { entries = [], completes } = this.#parts.shift() ?? {};
    this.progress += 1;
    for (const [key, entry] of entries) {
      if (!this.isKnown(key)) this.#load(key, entry);
      this.progress += 1;
      yield;
    }
    this.#isReady = true;
    const isLast = !this.#more && !this.isBehind;
    const prefix = isLast ? '' : completes;
    if (prefix !== undefined) this.#prefixes.push(prefix);
    show(entries);
    if (isLast) yield* this.#end();
    else if (completes !== undefined && this.#replica.summary) this.#prefixKnown(completes);
  }

  hasAllOf(prefix: string): boolean {
    return this.#prefixes.some((loaded) => prefix.startsWith(loaded));
  }

  #load(key: string, entry: OpenedEntry): void {
    this.#entrance.enter(key, entry, 'disk');
    this.#known(key);
  }

  *#end(): SlicedWork {
    yield* this.#replica.complete();
    for (const key of this.#waiting.keys()) this.#known(key);
    for (const prefix of this.#waitingForPrefix.keys()) this.#prefixKnown(prefix);
    for (const run of this.#waitingForAll.splice(0)) run();
  }

  isKnown(key: string): boolean {
    return this.#replica.isLoaded(key);
  }

  /** Runs this at once, or when the node knows what storage has of the key. */
  whenKnown(key: string, run: () => void): void {
    const waiting = this.#waiting.get(key);
    if (waiting) waiting.push(run);
    else if (this.isKnown(key)) run();
    else this.#read(key, [run]);
  }

  /** Runs this when all these keys are known. Only a node with a summary reads them out of turn. */
  whenEachKnown(keys: readonly string[], run: () => void): void {
    if (this.#replica.summary === undefined) return this.whenAllKnown(run);
    const unknown = new Set(keys.filter((key) => !this.isKnown(key)));
    if (unknown.size === 0) return run();
    for (const key of [...unknown])
      this.whenKnown(key, () => {
        unknown.delete(key);
        // Checks all keys again: if the storage was opened again meanwhile, those that were known are unknown again.
        if (unknown.size === 0) this.whenEachKnown(keys, run);
      });
  }

  /** As `whenEachKnown`, for a coordinator's message. Later messages wait for it: their keys may be known sooner, and a get must not pass a put. */
  whenEachKnownInOrder(keys: readonly string[], run: () => void): void {
    this.inOrder(() => {
      const behind: (() => void)[] = [];
      this.#behind = behind;
      this.whenEachKnown(keys, () => {
        this.#behind = undefined;
        run();
        for (const next of behind) this.inOrder(next);
      });
    });
  }

  /** Runs this after the messages that wait in `whenEachKnownInOrder`. */
  inOrder(run: () => void): void {
    if (this.#behind) this.#behind.push(run);
    else run();
  }

  /** Runs this when all keys of the prefix are known. */
  whenPrefixKnown(prefix: string, run: () => void): void {
    if (this.#replica.summary === undefined || prefix === '') return this.whenAllKnown(run);
    if (this.hasAllOf(prefix)) return run();
    const waiting = this.#waitingForPrefix.get(prefix) ?? [];
    if (waiting.length === 0) this.#askFor(prefix);
    this.#waitingForPrefix.set(prefix, [...waiting, run]);
  }

  #prefixKnown(prefix: string): void {
    const runs = this.#waitingForPrefix.get(prefix) ?? [];
    this.#waitingForPrefix.delete(prefix);
    for (const run of runs) run();
  }

  /** Runs this at once, or when all entries are loaded. */
  whenAllKnown(run: () => void): void {
    this.loadAll();
    this.ifEverLoaded(run);
  }

  /** Like `whenAllKnown`, but does not cause deferred entries to be loaded. */
  ifEverLoaded(run: () => void): void {
    if (this.#replica.isOpen) run();
    else this.#waitingForAll.push(run);
  }

  #read(key: string, runs: (() => void)[]): void {
    this.#waiting.set(key, runs);
    this.#replica.summary?.used.add(this.#replica.place(key).partition);
    this.#disk.read({ key, dots: [], withEntry: true }, ({ entry }) => {
      // The key was loaded with a regular part during this read, and may have changed or been dropped since. So this answer is outdated.
      if (this.#waiting.get(key) !== runs) return;
      const isKnown = this.isKnown(key);
      if (!entry && !isKnown) this.#replica.loadAbsent(key);
      if (entry && !isKnown) this.#load(key, entry);
      else this.#known(key);
    });
  }

  #known(key: string): void {
    const runs = this.#waiting.get(key) ?? [];
    this.#waiting.delete(key);
    for (const run of runs) run();
  }
}
