/**
 * The room of household-page.ts as earlier builds have left it: in browser profiles, in the folder of `serve --keep`, and
 * in an exported file. README.md has the stories.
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

/** The room of the last build of protocol 9. */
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
const householdFile = new URL('tabring-336c95d3.household.json.br', import.meta.url);

/** With `url`, the profiles are those of a browser that has used this server. */
export const recordedHousehold = (url?: string): Household =>
  parseAt(brotliDecompressSync(readFileSync(householdFile)).toString(), url);

/** A room of 1.2.0 whose invitation was replaced while two members were away. */
export interface ReplacedRoom extends Omit<Household, 'formerInvitation'> {
  /** The oldest first. */
  readonly formerInvitations: readonly string[];
  /** It has the new invitation, and all that the laptop has. */
  readonly tablet: Device;
  /** Like the phone, it has unsynced edits under the former invitation. Unlike the phone, it knows that this was replaced. */
  readonly desktop: Device;
}

export const replacements = ['rotated', 'revoked'] as const;
export type Replacement = (typeof replacements)[number];

const replacedRoomFile = (how: Replacement): URL => new URL(`tabring-1.2.0.${how}.json.br`, import.meta.url);

export const recordedReplacedRoom = (how: Replacement, url?: string): ReplacedRoom =>
  parseAt(brotliDecompressSync(readFileSync(replacedRoomFile(how))).toString(), url);
