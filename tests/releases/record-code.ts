/**
 * Records the library and the command of a build:
 *
 *   node tests/releases/record-code.ts <checkout, with lib/ built> tabring-2.0.0
 */
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { buildSync } from 'esbuild';
import { bundleLibrary, withFilesAndYjs } from './library.ts';

const [, , checkout, build] = process.argv;
if (checkout === undefined || build === undefined) throw new Error('Name a checkout, and the build that it has.');

/** The packages that the command depends on stay imports. */
function bundleCommand(main: string): string {
  const options = { bundle: true, minify: true, keepNames: true, ignoreAnnotations: true, write: false } as const;
  const built = buildSync({ ...options, entryPoints: [main], format: 'esm', platform: 'node', packages: 'external' });
  return built.outputFiles.map(({ text }) => text).join('');
}

const keep = (ending: string, code: string) =>
  writeFile(join(import.meta.dirname, build + ending), gzipSync(code, { level: 9 }));

await keep('.js.gz', await bundleLibrary(checkout, [withFilesAndYjs]));
await keep('.cli.js.gz', bundleCommand(join(checkout, 'lib/cli/main.js')));
