/**
 * A family's list as 1.0.0 has left it in two browser profiles and in the folder of `serve --keep`. README.md has its story.
 */
import { readFileSync } from 'node:fs';
import { mkdir, readdir, readFile, writeFile } from 'node:fs/promises';
import { dirname, join, relative } from 'node:path';
import { gunzipSync } from 'node:zlib';
import type { RecordedNode } from './recording.ts';

export interface Item {
  readonly title: string;
  readonly likes: number;
}

export interface Profile {
  readonly node: string;
  /** The `node` of each is the whole name of the database. */
  readonly databases: readonly RecordedNode[];
  readonly localStorage: Readonly<Record<string, string>>;
  /** What its last tab showed of the prefix 'todo/'. */
  readonly items: Readonly<Record<string, Item>>;
  readonly conflicts: Readonly<Record<string, unknown>>;
}

export interface Family {
  /** Wall time in ms. */
  readonly at: number;
  /** The server's host and port, which are part of the names in a profile. */
  readonly host: string;
  readonly place: { readonly room: string; readonly secret: string };
  readonly member: Profile;
  readonly visitor: Profile;
  /** The keeper's files by their paths, as base64. */
  readonly folder: Readonly<Record<string, string>>;
}

const familyFile = new URL('tabring-1.0.0.family.json.gz', import.meta.url);

/** With `url`, the profiles are those of a browser that has used this server. */
export const recordedFamily = (url?: string): Family => parseAt(gunzipSync(readFileSync(familyFile)).toString(), url);

/** Parses a recording, with the host of `url` in place of its own. */
export function parseAt<T extends Pick<Family, 'host'>>(text: string, url: string | undefined): T {
  const recording: T = JSON.parse(text);
  if (url === undefined) return recording;
  return JSON.parse(text.replaceAll(encodeURIComponent(recording.host), encodeURIComponent(new URL(url).host)));
}

export async function filesIn(folder: string): Promise<Family['folder']> {
  const files: Record<string, string> = {};
  for (const entry of await readdir(folder, { recursive: true, withFileTypes: true })) {
    const path = join(entry.parentPath, entry.name);
    if (entry.isFile()) files[relative(folder, path)] = await readFile(path, 'base64');
  }
  return files;
}

export async function restoreFolder({ folder }: Pick<Family, 'folder'>, target: string): Promise<void> {
  for (const [path, base64] of Object.entries(folder)) {
    await mkdir(dirname(join(target, path)), { recursive: true, mode: 0o700 });
    await writeFile(join(target, path), Buffer.from(base64, 'base64'), { mode: 0o600 });
  }
}
