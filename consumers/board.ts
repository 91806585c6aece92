/** examples/board, built against the packed package. */
import { cp, mkdtemp } from 'node:fs/promises';
import { join } from 'node:path';
import { build } from 'vite';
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
  const define = { 'import.meta.env.VITE_SIGNALING': JSON.stringify(String(signaling)) };
  await build({ root: folder, logLevel: 'error', define });
  return join(folder, 'dist');
}
