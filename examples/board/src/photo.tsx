import { useState } from 'react';
import type { Store } from 'tabring';
import { type FileProgress, type FileReference, openFiles } from 'tabring/files';
import { useFileUrl } from 'tabring/files/react';
import * as v from 'valibot';
import { shrink } from './shrink.ts';

export const photoSchema = v.object({ id: v.string(), name: v.string(), type: v.string(), size: v.number() });

interface Props {
  store: Store<unknown>;
  photo: FileReference | null | undefined;
  /** Stores the reference in the card. */
  onAdd(photo: FileReference): Promise<unknown>;
  /** Removes only the reference. The file stays for an undo, or for a device that edits the card offline. */
  onRemove(): void;
}

/** A file's name and type prove nothing, so the browser has to decode it. */
async function isPicture(file: File): Promise<boolean> {
  const image = Object.assign(new Image(), { src: URL.createObjectURL(file) });
  await new Promise((resolve) => Object.assign(image, { onload: resolve, onerror: resolve }));
  URL.revokeObjectURL(image.src);
  return image.naturalWidth > 0;
}

/** The photo of a card, or a button that adds one. */
export function Photo({ store, photo, onAdd, onRemove }: Props) {
  const { url, progress, error } = useFileUrl(store, photo);
  const [upload, setUpload] = useState<FileProgress>();
  /** The name of the last file, if that was no picture. */
  const [refused, setRefused] = useState<string>();

  async function add(file: File | undefined) {
    if (!file) return;
    if (!(await isPicture(file))) return setRefused(file.name);
    setRefused(undefined);
    const files = openFiles(store);
    setUpload({ loaded: 0, total: file.size });
    const added = await files.put(file, { prepare: shrink, onProgress: setUpload }).finally(() => setUpload(undefined));
    await onAdd(added).catch((error) => {
      // The card was deleted during the upload.
      if (error?.name === 'MissingItemError') return files.delete(added);
      throw error;
    });
  }

  if (!photo && !upload)
    return (
      <>
        <label className="add-photo" title="Attach photo">
          <svg aria-hidden="true" width="18" height="18" viewBox="0 0 18 18" fill="none" stroke="currentColor">
            <path d="M1.5 5.5h3l2-2h5l2 2h3v9h-15z" />
            <circle cx="9" cy="9.5" r="2.5" />
          </svg>
          <input
            type="file"
            accept="image/*"
            aria-label="Attach photo"
            onChange={(e) => {
              void add(e.target.files?.[0]);
              e.target.value = '';
            }}
          />
        </label>
        {refused !== undefined && (
          <p role="alert">
            <span>“{refused}” is not a picture that this browser can show. Choose a JPEG or PNG file.</span>
            <button type="button" onClick={() => setRefused(undefined)}>
              OK
            </button>
          </p>
        )}
      </>
    );

  const transfer = upload ?? progress;
  return (
    <figure>
      {url && <img src={url} alt={photo?.name || 'Photo'} />}
      {transfer && <progress aria-label="Photo" value={transfer.loaded} max={transfer.total} />}
      {!transfer && error instanceof Error && <figcaption>{error.message}</figcaption>}
      {photo && (
        <button type="button" onClick={onRemove}>
          Remove photo
        </button>
      )}
    </figure>
  );
}
