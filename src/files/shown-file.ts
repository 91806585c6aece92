/** The URL of a file while a component shows it: the part that React and Lit share. */
import type { Store } from '../index.ts';
import { ReadRetries } from '../store/extensions/read-retries.ts';
import type { FileProgress, FileReference } from './api.ts';
import { FileError } from './errors.ts';
import { awaitedKeys } from './keys.ts';
import { openFiles } from './open-files.ts';

/** A file as a component sees it. Without a store or a reference, all fields are undefined. */
export interface FileUrl {
  /** For `src` or `href`. It is released when the component goes, or shows another file. */
  readonly url: string | undefined;
  /** Why there is no URL. The component goes on trying if the file is 'unreachable', or 'deleted', since a restore may bring it back. */
  readonly error: unknown;
  /** Set while the file loads. */
  readonly progress: FileProgress | undefined;
}

export const noFile: FileUrl = { url: undefined, error: undefined, progress: undefined };

const mayPass = (error: unknown): boolean =>
  error instanceof FileError && (error.reason === 'unreachable' || error.reason === 'deleted');

/** Calls `show` with each new state, until the returned function is called. */
export function showFile(store: Store<unknown>, reference: FileReference, show: (state: FileUrl) => void): () => void {
  const shown = new AbortController();
  const { signal } = shown;
  const tell = (state: Partial<FileUrl>): void => {
    if (!signal.aborted) show({ ...noFile, ...state });
  };
  let retries: ReadRetries | undefined;
  const load = async (lastError?: unknown): Promise<void> => {
    let loaded = 0;
    const onProgress = (progress: FileProgress): void => {
      loaded = progress.loaded;
      tell({ progress, error: lastError });
    };
    try {
      tell({ url: await openFiles(store).url(reference, { signal, onProgress }) });
    } catch (error) {
      tell({ error });
      if (mayPass(error) && !signal.aborted) {
        retries ??= new ReadRetries(store);
        return retries.schedule(awaitedKeys(reference.id, loaded), () => void load(error));
      }
    }
    retries?.stop();
  };
  void load();
  return () => {
    shown.abort();
    retries?.stop();
  };
}
