/** The recordings of 1.3.0 to 2.0.0, which record-three-days.ts makes. README.md describes their content. */
import { readFileSync } from 'node:fs';
import { brotliDecompressSync } from 'node:zlib';
import type { EarlierDay } from '../../src/index.ts';
import { lastRelease, lastWithoutLog } from './deployment.ts';
import { type Family, type Profile, parseAt } from './family.ts';
import type { Household } from './household.ts';
import type { Shown } from './household-page.ts';
import type { HostName } from './keeper-hosts.ts';

export interface ThreeDays extends Omit<Household, 'formerInvitation' | 'exported' | 'united'> {
  /** The rotated one, then the revoked one. */
  readonly formerInvitations: readonly string[];
  /** The keeper's snapshots of the first two evenings. */
  readonly days: readonly { readonly day: EarlierDay; readonly shown: Shown }[];
  /** From the first evening and the last one. */
  readonly backups: readonly [Backup, Backup];
}

/** `folder` is the result of `tabring backup`, and empty on workerd. */
export interface Backup extends Pick<Household, 'invitation' | 'exported' | 'folder'> {
  readonly shown: Shown;
}

export type PackedList = Pick<Family, 'host'> & Pick<Profile, 'databases' | 'localStorage'>;

export const packedList = { room: 'pantry', length: 1000 };
export const names = { room: 'Küche', user: 'Laptop' };

export const releases = [
  'tabring-1.3.0',
  'tabring-1.4.0',
  'tabring-1.5.0',
  'tabring-1.6.0',
  'tabring-1.7.0',
  lastWithoutLog,
  lastRelease,
] as const;
export type Release = (typeof releases)[number];

export const fileOf = (build: Release, name: HostName | 'list'): URL =>
  new URL(`${build}.${name}.json.br`, import.meta.url);

const textOf = (file: URL): string => brotliDecompressSync(readFileSync(file)).toString();

/** With `url`, the profiles are those of a browser that has used this server. */
export const recordedDays = (build: Release, host: HostName, url?: string): ThreeDays =>
  parseAt(textOf(fileOf(build, host)), url);
export const recordedPackedList = (build: Release, url: string): PackedList =>
  parseAt(textOf(fileOf(build, 'list')), url);
