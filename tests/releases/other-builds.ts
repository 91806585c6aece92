/** The recorded code of the last release: its library and its command. */
import { readFile } from 'node:fs/promises';
import { createRequire } from 'node:module';
import { pathToFileURL } from 'node:url';
import { gunzipSync } from 'node:zlib';

export const recorded = async (build: string): Promise<string> =>
  gunzipSync(await readFile(new URL(`${build}.js.gz`, import.meta.url))).toString();

/** The last release's command. It needs pure-rand 7, which is installed under another name. */
export async function recordedCommand(release: string): Promise<string> {
  const generator = pathToFileURL(createRequire(import.meta.url).resolve('pure-rand-7/generator/XoroShiro'));
  return (await recorded(`${release}.cli`)).replaceAll('pure-rand/generator/XoroShiro', generator.href);
}
