/**
 * A copy of the built page in a temporary folder, made when the server starts. A build empties its folder and fills it
 * file by file. The copy stays whole meanwhile, so its pages, its scripts and the list of its service worker match.
 */
import { createHash } from 'node:crypto';
import { constants, createReadStream, createWriteStream, rmSync } from 'node:fs';
import { access, copyFile, mkdir, mkdtemp, readdir, realpath, stat } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { pipeline } from 'node:stream/promises';
import { createGzip } from 'node:zlib';

export interface Snapshot {
  /** The folder with all files. Their names are in Unicode's composed form (NFC). */
  readonly plain: string;
  /** The folder with the text files after gzip, under the same names. */
  readonly gzip: string;
  /** The ETag of each file, by names such as `/assets/main.js`. It is a hash, and so the same on every server. */
  readonly tags: ReadonlyMap<string, string>;
  remove(): void;
}

const compressible = /\.(js|css|html|svg|txt)$/;

/** Whether a part of the path begins with a dot, as `.env` and `..` do. Only `.well-known` is meant to be public. */
export const isHidden = (name: string): boolean =>
  name.split(/[/\\]/).some((part) => part.startsWith('.') && part !== '.well-known');

/** Rejects with the system's error if the copy cannot be written, for example on a read-only or full disk. */
export async function takeSnapshot(folder: string): Promise<Snapshot> {
  const names = await filesIn(folder, []);
  const root = await mkdtemp(join(tmpdir(), 'tabring-snapshot-'));
  const plain = join(root, 'plain');
  const gzip = join(root, 'gzip');
  const tags = new Map<string, string>();
  try {
    // One file at a time: a build may have more files than the process may open.
    for (const original of names) {
      const name = original.normalize();
      const copy = join(plain, name);
      await mkdir(dirname(copy), { recursive: true });
      await copyFile(join(folder, original), copy, constants.COPYFILE_FICLONE);
      if (compressible.test(name)) await compress(copy, join(gzip, name));
      tags.set(name, await tagOf(copy));
    }
  } catch (error) {
    remove();
    throw error;
  }
  return { plain, gzip, tags, remove };

  function remove(): void {
    rmSync(root, { recursive: true, force: true });
  }
}

/** The readable files below `folder`. Follows links, except those that lead back to one of its `ancestors`. */
async function filesIn(folder: string, ancestors: readonly string[]): Promise<string[]> {
  const real = await realpath(folder);
  if (ancestors.includes(real)) return [];
  const files: string[] = [];
  for (const name of await readdir(folder)) {
    if (isHidden(name)) continue;
    const path = join(folder, name);
    const entry = await access(path, constants.R_OK).then(
      () => stat(path),
      // A dangling link, or a file of another user.
      () => undefined,
    );
    if (entry?.isFile()) files.push(`/${name}`);
    if (entry?.isDirectory()) {
      for (const inner of await filesIn(path, [...ancestors, real])) files.push(`/${name}${inner}`);
    }
  }
  return files;
}

async function compress(from: string, to: string): Promise<void> {
  await mkdir(dirname(to), { recursive: true });
  await pipeline(createReadStream(from), createGzip(), createWriteStream(to));
}

/** The tag is weak, since the plain and the compressed content share it. */
async function tagOf(path: string): Promise<string> {
  const hash = createHash('sha256');
  for await (const chunk of createReadStream(path)) hash.update(chunk);
  return `W/"${hash.digest('base64url')}"`;
}
