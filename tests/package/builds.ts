/** Templates, built against the packed package. A run builds each page once, so a test copies a page before it changes it. */
import { existsSync } from 'node:fs';
import { cp, mkdir, mkdtemp, readFile, rename, writeFile } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { lastRelease } from '../releases/deployment.ts';
import { run, runWith } from './empty.ts';
import { project, root } from './pack.ts';

/** Those whose packages the project of all consumers has. */
type Template = 'list' | 'board' | 'accounts';

export async function copyTemplate(template: Template): Promise<string> {
  const folder = await mkdtemp(join(project(), `${template}-`));
  const filter = (path: string): boolean => !['node_modules', 'dist', '.data'].includes(basename(path));
  await cp(join(root, 'examples', template), folder, { recursive: true, filter });
  return folder;
}

/** Returns the folder of the built page. Without `signaling`, the page uses its own server. */
export const buildBoard = (signaling: '' | false = ''): Promise<string> =>
  once(`board${signaling}`, async () => build(await copyTemplate('board'), String(signaling)));

export const buildList = (): Promise<string> => once('list', async () => build(await copyTemplate('list')));

/** The board for rooms that are not sealed. */
export const buildUnsealedBoard = (): Promise<string> =>
  once('unsealed-board', async () => {
    const folder = await copyTemplate('board');
    const main = join(folder, 'src/main.tsx');
    await writeFile(main, (await readFile(main, 'utf8')).replace('sealed: true', 'sealed: false'));
    return build(folder);
  });

/** Unpacks a recording of the last release (tests/releases/README.md). */
export async function unpackRelease(part: 'templates' | 'guide' | 'page', folder: string): Promise<void> {
  await mkdir(folder, { recursive: true });
  await run(folder, 'tar', '-xzf', join(root, `tests/releases/${lastRelease}.${part}.tar.gz`));
}

/** An application from a template of the last release, unchanged. */
export const buildReleased = (template: Template): Promise<string> =>
  once(`released-${template}`, async () => {
    const folder = await mkdtemp(join(project(), 'released-'));
    await unpackRelease('templates', folder);
    return build(join(folder, template));
  });

/** In a process of its own: once Vite has served a page, its builds in that process are for development. */
export async function build(folder: string, signaling = ''): Promise<string> {
  const vite = [join(root, 'node_modules/vite/bin/vite.js'), 'build'];
  const script = existsSync(join(folder, 'build.js')) ? ['build.js'] : vite;
  await runWith({ NODE_ENV: 'production', VITE_SIGNALING: signaling }, folder, process.execPath, ...script);
  return join(folder, 'dist');
}

async function once(name: string, make: () => Promise<string>): Promise<string> {
  const shared = join(project(), `built-${name}`);
  if (existsSync(shared)) return shared;
  const own = await make();
  // Another worker may have been faster.
  return rename(own, shared).then(
    () => shared,
    () => own,
  );
}
