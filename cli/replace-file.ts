/** Writes a file as a whole or not at all, so that an export that fails leaves the last backup as it was. */
import { createWriteStream } from 'node:fs';
import { access, chmod, constants, realpath, rename, rm, stat } from 'node:fs/promises';
import { dirname } from 'node:path';
import { pipeline } from 'node:stream/promises';
import { fileError } from '../src/node/commands/output.ts';

/** Rejects with an error that says why the file cannot be written. */
export async function checkWritable(file: string): Promise<void> {
  const found = await stat(file).catch(() => undefined);
  if (found?.isDirectory()) throw new Error(`cannot write ${file}: it is a folder`);
  try {
    await access(found === undefined ? dirname(file) : file, constants.W_OK);
  } catch (error) {
    throw fileError(error, 'write', file);
  }
}

/**
 * If the texts have ended and `isComplete` says no, a file with content stays, and the texts go into another file beside it. Resolves with
 * the name of the file that has them.
 */
export async function replaceFile(
  file: string,
  texts: Iterable<string> | AsyncIterable<string>,
  isComplete = () => true,
): Promise<string> {
  const found = await stat(file).catch(() => undefined);
  // A pipe or a device, such as /dev/stdout, cannot be replaced.
  if (found?.isFile() === false) return pipeline(texts, createWriteStream(file)).then(() => file);
  const target = found === undefined ? file : await realpath(file);
  const partial = `${target}.${process.pid}.partial`;
  try {
    // A room's data is private: a new file is for its owner alone.
    await pipeline(texts, createWriteStream(partial, { mode: 0o600, flush: true }));
    if (found !== undefined) await chmod(partial, found.mode);
    const aside = found?.size && !isComplete() ? `${target}.incomplete` : undefined;
    await rename(partial, aside ?? target);
    return aside ?? file;
  } catch (error) {
    await rm(partial, { force: true });
    throw fileError(error, 'write', file);
  }
}
