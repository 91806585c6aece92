/** The names that 0.2.0 and 1.0.0 gave to the databases of rooms. */
import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { type Family, type Profile, parseAt } from './family.ts';

export const buildsWithRooms = ['tabring-0.2.0', 'tabring-4fdff1c', 'tabring-1.0.0'] as const;

/** A profile with a room of each kind, whose key `cart` has the value `['tea']`. */
interface RecordedRooms extends Pick<Family, 'at' | 'host'>, Pick<Profile, 'databases' | 'localStorage'> {
  readonly rooms: readonly {
    readonly options: { room: string; app?: string; secret?: string };
    readonly node: string;
  }[];
}

/** The profile is that of a browser that has used the server of `url`. */
export const recordedRooms = (build: (typeof buildsWithRooms)[number], url: string): RecordedRooms =>
  parseAt(gunzipSync(readFileSync(new URL(`${build}.rooms.json.gz`, import.meta.url))).toString(), url);
