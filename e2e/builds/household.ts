/**
 * The room of household-page.ts as the last build of protocol 9 has left it: in two browser profiles, in the folder of `serve --keep`, and
 * in an exported file. README.md has its story, and record-household.ts has recorded it.
 */
import { readFileSync } from 'node:fs';
import { brotliDecompressSync } from 'node:zlib';
import { type Family, type Profile, parseAt } from './family.ts';
import type { Shown } from './household-page.ts';

export interface Device extends Pick<Profile, 'node' | 'databases' | 'localStorage'> {
  /** What its last tab showed. */
  readonly shown: Shown;
  readonly unsyncedCards: readonly string[];
}

export interface Household extends Pick<Family, 'at' | 'host' | 'folder'> {
  /** The hash of the room's address, and the one that `rotate` has replaced. */
  readonly invitation: string;
  readonly formerInvitation: string;
  /** The keeper and the exported file have what the laptop has. */
  readonly laptop: Device;
  readonly phone: Device;
  readonly exported: string;
  /** What the recorded build showed after the phone had met the keeper. */
  readonly united: Shown;
}

/** Unlike gzip, Brotli finds the encrypted chunks that several disks have. */
export const householdFile = new URL('tabring-336c95d3.household.json.br', import.meta.url);

/** With `url`, the profiles are those of a browser that has used this server. */
export const recordedHousehold = (url?: string): Household =>
  parseAt(brotliDecompressSync(readFileSync(householdFile)).toString(), url);
