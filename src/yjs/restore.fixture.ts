/** A device with an open editor. Its store is only a list of versions, so a test decides which of them arrive, and when. */

import { Doc } from 'yjs';
import type { DocumentValues } from '../store/extensions/document-tools.ts';
import { internalsVersion } from '../store/internals.ts';
import { UnsyncedKeys } from '../store/sync/unsynced-keys.ts';
import { deleteDocument } from './delete-document.ts';
import { plainTextOf } from './plain-text.ts';
import { TabringProvider } from './provider.ts';
import { compareDocument } from './restore-document.ts';

export interface Version {
  readonly key: string;
  readonly dot: string;
  /** A delete has none. */
  readonly value: Uint8Array | undefined;
  readonly replaces: readonly string[];
}

let count = 0;
let drawClient: (() => number) | undefined;
const open = new Set<Device>();

/** Tests run in Node.js, but fixtures get the types of a browser. */
declare const setImmediate: (callback: () => void) => void;

/** The store does all its work in microtasks. */
export const settled = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));

/** Ends all providers, and throws the first error that one has reported. The next devices get the same ids again. */
export async function closeDevices(): Promise<void> {
  const devices = [...open];
  open.clear();
  await Promise.all(devices.map(({ provider }) => provider.destroy()));
  count = 0;
  drawClient = undefined;
  for (const { errors } of devices) if (errors[0]) throw errors[0];
}

/** The next devices get their client ids from `draw`, until `closeDevices`. */
export function drawClients(draw: () => number): void {
  drawClient = draw;
}

class ListStore {
  readonly #versions = new Set<Version>();
  readonly #replaced = new Set<string>();
  readonly #watches = new Set<(key: string) => void>();

  versions = (): Version[] => [...this.#versions].filter(({ dot }) => !this.#replaced.has(dot));
  keys = (): string[] => [...new Set(this.versions().map(({ key }) => key))];
  delete = (key: string, options: { context: string }) => this.put(key, undefined, options);

  put = async (key: string, value: Uint8Array | undefined, { context = '' } = {}) => {
    this.take({ key, value, dot: `${++count}`, replaces: context.split(',') });
    return this.read(key);
  };

  take(version: Version): void {
    if (this.#versions.has(version)) return;
    this.#versions.add(version);
    for (const dot of version.replaces) this.#replaced.add(dot);
    for (const changed of this.#watches) changed(version.key);
  }

  read(key: string) {
    const all = this.versions().filter((version) => version.key === key);
    return {
      values: all.flatMap(({ value }) => value ?? []),
      dots: all.flatMap(({ value, dot }) => (value ? dot : [])),
      context: `${[...new Set(all.flatMap(({ dot, replaces }) => [dot, ...replaces]))]}`,
    };
  }

  async *watchPrefix(_: string, { signal }: { signal?: AbortSignal }) {
    const keys = this.keys();
    let wake = (): void => undefined;
    this.#watches.add((key) => keys.push(key) && wake());
    while (!signal?.aborted) {
      yield { status: 'live', changes: new Map(keys.splice(0).map((key) => [key, this.read(key)])) };
      if (keys.length === 0)
        await new Promise<void>((resolve) => {
          wake = resolve;
        });
    }
  }
}

export class Device {
  readonly errors: Error[] = [];
  readonly #bytes = new ListStore();
  readonly #id = `device ${++count}`;
  readonly #attachments = {
    self: () => this.#id,
    beforeClose: () => () => undefined,
    unsynced: () => new UnsyncedKeys(),
    files: () => ({ keeper: () => undefined }),
  };
  readonly #store = {
    '~internals': {
      version: internalsVersion,
      presence: () => ({ seal: () => new Uint8Array(), set: () => undefined, close: () => undefined }),
      attachments: () => this.#attachments,
      forElements: () => ({}),
    },
    bytes: this.#bytes,
    view: () => ({ self: { id: this.#id }, members: [], visitors: [] }),
    closed: new AbortController().signal,
    addEventListener: () => undefined,
  } as never;
  readonly doc = Object.assign(new Doc(), { clientID: drawClient?.() ?? Math.imul(++count, 2_654_435_761) >>> 0 });
  provider = this.#newProvider();

  text = (): string => plainTextOf(this.doc);
  conflicts = (): string[] => this.provider.conflicts.map((conflict) => conflict.text());
  versions = this.#bytes.versions;
  backup = (): DocumentValues => new Map(this.#bytes.keys().map((key) => [key, this.#bytes.read(key).values]));
  reopened = (): Promise<Device> => new Device().take(this.versions());
  delete = (): Promise<void> => deleteDocument(this.#store, 'note').then(settled);

  #newProvider(): TabringProvider {
    const provider = new TabringProvider(this.#store, 'note', this.doc);
    provider.on('error', (error) => this.errors.push(error));
    open.add(this);
    return provider;
  }

  /** Gives the same `Doc` a new provider. */
  async replaceProvider(meanwhile?: () => unknown): Promise<void> {
    await this.provider.destroy();
    await meanwhile?.();
    this.provider = this.#newProvider();
    await settled();
  }

  async take(versions: readonly Version[]): Promise<this> {
    for (const version of versions) this.#bytes.take(version);
    await settled();
    return this;
  }

  async meet(...others: Device[]): Promise<this> {
    for (const other of [...others, ...others]) await this.take((await other.take(this.versions())).versions());
    return this;
  }

  async edit(change: (doc: Doc) => unknown): Promise<this> {
    this.doc.transact(() => change(this.doc));
    await settled();
    return this;
  }

  async restore(backup: DocumentValues): Promise<void> {
    const { state, write } = compareDocument(this.provider.prefix, backup, this.backup());
    if (state !== 'present') await write(this.#bytes as never, this.#id);
    await settled();
  }
}
