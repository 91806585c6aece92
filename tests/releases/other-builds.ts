/**
 * The builds that the tests of versions run side by side: earlier releases, this build, and two possible later ones.
 */
import { readFile } from 'node:fs/promises';
import { fileURLToPath } from 'node:url';
import { gunzipSync } from 'node:zlib';
import type { Plugin } from 'vite';
import { protocol } from '../../src/wire/version.ts';
import { bundleLibrary } from './library.ts';

const root = fileURLToPath(new URL('../..', import.meta.url));

export const recorded = async (build: string): Promise<string> =>
  gunzipSync(await readFile(new URL(`${build}.js.gz`, import.meta.url))).toString();

/** The first release sends no greeting ([NET-5]). Its ring is recorded as well. */
export const firstRelease = 'tabring-0.1.0';
/** It sends a greeting, and cannot talk with this build. */
export const secondRelease = 'tabring-0.2.0';
/** A late build of 0.2.0. It talks with 1.0.0, but not with this build. */
export const thirdRelease = 'tabring-4fdff1c';
/** The oldest release that talks with this build. */
export const oldestPeer = 'tabring-1.0.0';

type Release = typeof firstRelease | typeof secondRelease | typeof thirdRelease | typeof oldestPeer;

/** `newer` cannot talk with earlier builds. `talks` can, and sends messages that this build does not know. */
export type BuildName = Release | 'this' | 'newer' | 'talks';

export async function buildAll(): Promise<Readonly<Record<BuildName, string>>> {
  const next = protocol + 1;
  const numbered = (number: number): Plugin =>
    rewritten('src/wire/version.ts', `protocol = ${protocol}`, `protocol = ${number}`);
  const sayingMore = rewritten(
    'src/wire/codec.ts',
    'pack(message satisfies WireMessage)',
    "pack({ ...message, later: { deep: [1, 'x', true] } })",
  );
  return {
    [firstRelease]: await recorded(firstRelease),
    [secondRelease]: await recorded(secondRelease),
    [thirdRelease]: await recorded(thirdRelease),
    [oldestPeer]: await recorded(oldestPeer),
    this: await bundleLibrary(root),
    newer: await bundleLibrary(root, [numbered(next)]),
    talks: await bundleLibrary(root, [numbered(protocol), sayingMore]),
  };
}

/** Replaces one line of a file. */
function rewritten(file: string, text: string, by: string): Plugin {
  return {
    name: `rewritten ${file}`,
    enforce: 'pre',
    transform(code, id) {
      if (!id.endsWith(file)) return undefined;
      if (!code.includes(text)) throw new Error(`${file} no longer has ${text}`);
      return code.replace(text, by);
    },
  };
}
