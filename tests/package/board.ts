/** examples/board, built against the packed package. */
import { execFile } from 'node:child_process';
import { cp, mkdtemp } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { project, root } from './pack.ts';

/** The example's folder within the project of all consumers, where it finds `tabring` and React. */
export async function copyBoard(): Promise<string> {
  const folder = await mkdtemp(join(project(), 'board-'));
  const filter = (path: string): boolean => !/board[\\/](node_modules|dist)$/.test(path);
  await cp(join(root, 'examples/board'), folder, { recursive: true, filter });
  return folder;
}

/** Returns the folder of the built page. Without `signaling`, the page uses its own server. */
export async function buildBoard(signaling: string | false = ''): Promise<string> {
  const folder = await copyBoard();
  // In a process of its own: once Vite has served a page, its builds in that process are for development.
  const env = { ...process.env, NODE_ENV: 'production', VITE_SIGNALING: String(signaling) };
  const vite = join(root, 'node_modules/vite/bin/vite.js');
  await promisify(execFile)(process.execPath, [vite, 'build'], { cwd: folder, env });
  return join(folder, 'dist');
}
