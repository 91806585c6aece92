import { copyFile, mkdtemp } from 'node:fs/promises';
import { join } from 'node:path';
import { build } from 'esbuild';
import { project } from './pack.ts';

/** Returns the folder of a page with this script. */
export async function bundled(script: string, alias: Record<string, string> = {}): Promise<string> {
  const outdir = await mkdtemp(join(project(), 'inspector-'));
  await copyFile(join(project(), 'index.html'), join(outdir, 'index.html'));
  const entryPoints = { main: join(project(), script) };
  await build({ entryPoints, alias, outdir, bundle: true, splitting: true, format: 'esm', jsx: 'automatic' });
  return outdir;
}
