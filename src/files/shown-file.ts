/** The URL of a file while a component shows it: the part that React and Lit share ([BLOB-9]). */
import type { Store } from '../index.ts';
import type { FileProgress, FileReference } from './api.ts';
import { FileError } from './errors.ts';
import { openFiles } from './open-files.ts';
import { pause } from './transfer.ts';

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

/** In ms. The pause between two attempts doubles up to `most`, which leaves a visit of 20 s several attempts. */
const retry = { least: 500, most: 4000 };

/** Calls `show` with each new state, until the returned function is called. */
export function showFile(store: Store<unknown>, reference: FileReference, show: (state: FileUrl) => void): () => void {
  const shown = new AbortController();
  const { signal } = shown;
  const tell = (state: Partial<FileUrl>): void => {
    if (!signal.aborted) show({ ...noFile, ...state });
  };
  const load = async (): Promise<void> => {
    let error: unknown;
    const onProgress = (progress: FileProgress): void => tell({ progress, error });
    for (let ms = retry.least; ; ms = Math.min(2 * ms, retry.most)) {
      try {
        return tell({ url: await openFiles(store).url(reference, { signal, onProgress }) });
      } catch (failure) {
        if (!(failure instanceof FileError && ['unreachable', 'deleted'].includes(failure.reason))) throw failure;
        error = failure;
        tell({ error });
      }
      await pause(ms, signal);
    }
  };
  load().catch((error: unknown) => tell({ error }));
  return () => shown.abort();
}
