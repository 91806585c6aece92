/** Before 1.0.0, a kept node made a symbolic link for each further secret, where it now writes an alias ([HOST-12]). */
import { existsSync, lstatSync, readlinkSync, rmSync, writeFileSync } from 'node:fs';
import { basename } from 'node:path';

/** A link to another folder is the user's own, and stays. */
export function migrateLinkToAlias(path: string): void {
  if (!lstatSync(path, { throwIfNoEntry: false })?.isSymbolicLink()) return;
  const target = readlinkSync(path);
  if (target !== basename(target)) return;
  if (!existsSync(`${path}.alias`)) writeFileSync(`${path}.alias`, `${target}\n`, { flush: true });
  rmSync(path);
}
