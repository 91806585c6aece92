/**
 * Before 1.0.0, a kept node made a symbolic link for each further secret, where it now writes an alias.
 * A link is only read. Replacing it would gain nothing, and could fail on a full disk or beside a second process.
 */
import { lstatSync, readlinkSync } from 'node:fs';
import { basename } from 'node:path';

/** The name to which the link leads; undefined if the path is no link. */
export const targetOfLink = (path: string): string | undefined =>
  lstatSync(path, { throwIfNoEntry: false })?.isSymbolicLink() ? basename(readlinkSync(path)) : undefined;
