/**
 * Before 1.0.0, a kept node made a symbolic link for each further secret, where it now writes an alias ([HOST-12]).
 * The invariant: the link stays until its alias names a file. A kill or a full disk may leave an empty one.
 */
import { existsSync, lstatSync, readlinkSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { basename } from 'node:path';

/** A link to another folder is the user's own, and stays. */
export function migrateLinkToAlias(path: string): void {
  if (!lstatSync(path, { throwIfNoEntry: false })?.isSymbolicLink()) return;
  const target = readlinkSync(path);
  if (target !== basename(target)) return;
  const alias = `${path}.alias`;
  try {
    if (!statSync(alias, { throwIfNoEntry: false })?.size) writeFileSync(alias, `${target}\n`, { flush: true });
    rmSync(path);
  } catch (error) {
    // A link that leads to its file serves until the next opening.
    if (!existsSync(path)) throw error;
  }
}
