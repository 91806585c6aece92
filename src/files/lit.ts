/**
 * A controller for Lit components that shows a file.
 *
 * @module
 */
import type { ReactiveController, ReactiveControllerHost } from 'lit';
import type { Store } from '../index.ts';
import { SourceReader } from '../store/extensions/source-reader.ts';
import { type StoreSource, storeOf } from '../store/extensions/store-source.ts';
import type { FileReference } from './api.ts';
import { type FileUrl, noFile, showFile } from './shown-file.ts';

export type { FileUrl };

type What = readonly [source: StoreSource<Store<unknown>>, reference: FileReference | null | undefined];
type Wanted = readonly [store: Store<unknown> | undefined, reference: What[1]];

/**
 * Fetches a file, and has its URL while its host is connected. `what` is called at each update of the host, and returns a
 * `StoreController` or a store, and the reference.
 */
export class FileUrlController implements ReactiveController, FileUrl {
  readonly #host: ReactiveControllerHost;
  readonly #reader: SourceReader;
  readonly #what: () => What;
  #isConnected = false;
  #shown: { store: Store<unknown>; id: string; stop(): void } | undefined;
  #state = noFile;

  constructor(host: ReactiveControllerHost, what: () => What) {
    this.#host = host;
    this.#reader = new SourceReader(host);
    this.#what = what;
    host.addController(this);
  }

  /** For `src` or `href`. */
  get url(): FileUrl['url'] {
    return this.#state.url;
  }

  /** Why there is no URL. While the file is out of reach, the controller goes on trying. */
  get error(): unknown {
    return this.#state.error;
  }

  /** Set while the file loads. */
  get progress(): FileUrl['progress'] {
    return this.#state.progress;
  }

  hostConnected(): void {
    this.#isConnected = true;
    this.#reader.connect();
    this.#host.requestUpdate();
  }

  hostUpdate(): void {
    if (this.#isConnected) this.#show(...this.#wanted());
  }

  /** A controller that is declared after this one may have changed the store or the reference. */
  hostUpdated(): void {
    if (this.#isConnected && !this.#shows(...this.#wanted())) this.#host.requestUpdate();
  }

  hostDisconnected(): void {
    this.#isConnected = false;
    this.#reader.disconnect();
    this.#show(undefined, undefined);
  }

  #wanted(): Wanted {
    const [source, reference] = this.#what();
    return [storeOf(this.#reader.read(source)), reference];
  }

  #shows(...[store, reference]: Wanted): boolean {
    if (!store || !reference) return this.#shown === undefined;
    return store === this.#shown?.store && reference.id === this.#shown.id;
  }

  #show(...[store, reference]: Wanted): void {
    if (this.#shows(store, reference)) return;
    this.#shown?.stop();
    this.#shown = undefined;
    this.#state = noFile;
    if (!store || !reference) return;
    const stop = showFile(store, reference, (state) => {
      this.#state = state;
      this.#host.requestUpdate();
    });
    this.#shown = { store, id: reference.id, stop };
  }
}
