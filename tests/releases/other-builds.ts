/** The recorded code of a release: its library and its command. */
import { readFile } from 'node:fs/promises';
import { createRequire } from 'node:module';
import { pathToFileURL } from 'node:url';
import { gunzipSync } from 'node:zlib';

export const recorded = async (build: string): Promise<string> =>
  gunzipSync(await readFile(new URL(`${build}.js.gz`, import.meta.url))).toString();

/** A release's command. That of 1.8.0 needs pure-rand 7, which is installed under another name. */
export async function recordedCommand(release: string): Promise<string> {
  const generator = pathToFileURL(createRequire(import.meta.url).resolve('pure-rand-7/generator/XoroShiro'));
  return (await recorded(`${release}.cli`)).replaceAll('pure-rand/generator/XoroShiro', generator.href);
}
