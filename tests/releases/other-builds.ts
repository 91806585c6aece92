/** The recorded code of the last release: its library, or with `.cli` after the name, its command. */
import { readFile } from 'node:fs/promises';
import { gunzipSync } from 'node:zlib';

export const recorded = async (build: string): Promise<string> =>
  gunzipSync(await readFile(new URL(`${build}.js.gz`, import.meta.url))).toString();
