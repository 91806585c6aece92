/**
 * How a new project depends on Tabring: in the way that the running copy was installed. The invariant: the result leads
 * to a registry only if the running copy came from one, since another package may have the name there.
 */
import { execFile } from 'node:child_process';
import { cp, mkdtempDisposable, readdir, readFile, stat, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { basename, dirname, join, relative, resolve, sep } from 'node:path';
import { promisify } from 'node:util';
import { readManifest, versionIn } from './manifest.ts';
import { isOfTemplate } from './templates.ts';

export interface Dependency {
  /** The value for `dependencies`. */
  readonly spec: string;
  /** A file that the project must get, if `spec` names one of its own. */
  readonly packed?: { readonly name: string; readonly content: Buffer };
}

/** `root`: the folder of the running package. `project`: the new project. Both are real paths, as npm counts from them. */
export async function dependencyOn(root: string, project: string): Promise<Dependency> {
  const spec = await sourceOf(root, project);
  if (spec !== undefined) return { spec };
  const packed = await pack(root);
  return { spec: `file:${packed.name}`, packed };
}

export const isGitUrl = (spec: string): boolean => /^git|\.git(#|$)/.test(spec);

/**
 * The entry for `allowScripts` in package.json; undefined if none is needed. Without it, npm 11 warns of Tabring's `prepare` script at each
 * install. That script builds a copy from git. A packed copy is built already, and npm knows it by its absolute path.
 */
export function scriptPolicyFor(spec: string, project: string): Record<string, boolean> | undefined {
  const isFile = spec.startsWith('file:');
  if (/\.(tgz|tar\.gz)$/.test(spec))
    return { [isFile ? `file:${resolve(project, spec.slice('file:'.length))}` : spec]: false };
  return isGitUrl(spec) ? { [spec.replace(/#.*/, '')]: true } : undefined;
}

/** Undefined if npm has no record of the source, as for a clone, a global installation or another package manager. */
async function sourceOf(root: string, project: string): Promise<string | undefined> {
  if (basename(dirname(root)) !== 'node_modules') return undefined;
  // A project, or the folder that npx has made.
  const host = dirname(dirname(root));
  const record = await readFile(join(host, 'node_modules/.package-lock.json'), 'utf8')
    .then((text): { resolved?: string } | undefined => JSON.parse(text).packages[`node_modules/${basename(root)}`])
    .catch(() => undefined);
  if (record === undefined) return undefined;
  const manifest = await readManifest(join(host, 'package.json')).catch(() => undefined);
  const declared = versionIn(manifest, basename(root));
  // npm may be told to leave out the addresses of a registry.
  const source = record.resolved ?? declared;

  if (source?.startsWith('file:')) {
    const file = resolve(host, source.slice('file:'.length));
    const isPacked = (await stat(file).catch(() => undefined))?.isFile();
    return isPacked ? `file:${relative(project, file).replaceAll(sep, '/')}` : undefined;
  }
  // After `npm install --no-save`, package.json names another source than the copy has.
  if (declared === undefined || declared.startsWith('file:')) return source;
  const isRange = !/[:/]/.test(declared);
  return isRange && source?.startsWith('git') ? source : declared;
}

/** Packs the running copy. A link to it would bring a second React and Playwright from its own node_modules. */
async function pack(root: string): Promise<NonNullable<Dependency['packed']>> {
  await using folder = await mkdtempDisposable(join(tmpdir(), 'tabring-pack-'));
  const copy = folder.path;
  try {
    // Without its scripts, since npm 10 runs `prepare` even with --ignore-scripts.
    const manifest = JSON.parse(await readFile(join(root, 'package.json'), 'utf8'));
    await writeFile(join(copy, 'package.json'), JSON.stringify({ ...manifest, scripts: undefined }, null, 2));
    const shipped: string[] = ['README.md', 'LICENSE', ...manifest.files];
    const filter = (path: string): boolean => isOfTemplate(basename(path));
    for (const name of shipped.filter((pattern) => !pattern.startsWith('!')))
      await cp(join(root, name), join(copy, name), { recursive: true, filter });

    // On Windows, npm is a script for the shell.
    const options = { cwd: copy, shell: process.platform === 'win32' };
    await promisify(execFile)('npm', ['pack', '--silent', '--offline', '--pack-destination=.'], options);
    const name = (await readdir(copy)).find((file) => file.endsWith('.tgz'));
    if (name === undefined) throw new Error('npm created no file');
    return { name, content: await readFile(join(copy, name)) };
  } catch (cause) {
    throw new Error(`npm cannot pack ${root} for the new project: install Tabring with npm, and run that copy`, {
      cause,
    });
  }
}
