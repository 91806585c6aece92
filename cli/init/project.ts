/** Makes a project from a template. It checks everything before it writes anything. */
import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { fileError } from '../../src/node/commands/output.ts';
import { replaceFile } from '../replace-file.ts';
import { addCloudflare } from './cloudflare.ts';
import { dependencyOn, isGitUrl, scriptPolicyFor } from './dependency.ts';
import { createFiles, hasCode, obstaclesIn, realFolder } from './folder.ts';
import { type Manifest, mergeManifests, packageNameOf, readManifest, versionIn } from './manifest.ts';
import { managerFiles, type PackageManager } from './package-manager.ts';
import { giveOwnRoomName } from './room-name.ts';
import { filesOfTemplate } from './templates.ts';

/** `root`: the folder of the running package. Returns what the user should know beside the new files. */
export async function createProject(
  root: string,
  template: string,
  named: string,
  manager: PackageManager = 'npm',
  { isForCloudflare = false } = {},
): Promise<string[]> {
  const folder = await realFolder(resolve(named));
  const files = await filesOfTemplate(root, template);
  giveOwnRoomName(files);
  if (isForCloudflare) addCloudflare(files, packageNameOf(folder), manager);
  await refuseObstacles(folder, files.keys());

  const manifestFile = join(folder, 'package.json');
  const own = await readManifest(manifestFile).catch((error: unknown) => {
    throw fileError(error, 'read', manifestFile);
  });
  const declared = versionIn(own, 'tabring');
  const { spec, packed } = declared === undefined ? await dependencyOn(root, folder) : { spec: declared };
  const notes: string[] = [];
  if (packed !== undefined) {
    await refuseObstacles(folder, [packed.name]);
    files.set(packed.name, packed.content);
    notes.push(`It depends on ${packed.name} in its folder, a copy of the Tabring version that created it.`);
  }

  const manifest: Manifest = JSON.parse(String(files.get('package.json')));
  manifest.name = packageNameOf(folder);
  manifest.dependencies = { ...manifest.dependencies, tabring: spec };
  const policy = manager === 'npm' && scriptPolicyFor(spec, folder);
  if (policy) manifest.allowScripts = { ...manifest.allowScripts, ...policy };
  // Without this, npm 12 installs nothing from git.
  if (manager === 'npm' && isGitUrl(spec) && !existsSync(join(folder, '.npmrc')))
    files.set('.npmrc', Buffer.from('allow-git=root\n'));
  let finish = async (): Promise<void> => undefined;
  if (own === undefined) {
    files.set('package.json', Buffer.from(textOf(manifest)));
    for (const [name, text] of Object.entries(managerFiles[manager] ?? {}))
      if (!existsSync(join(folder, name))) files.set(name, Buffer.from(text));
  } else {
    const merged = mergeManifests(own, manifest, await hasCode(folder));
    files.delete('package.json');
    finish = async () => void (await replaceFile(manifestFile, [textOf(merged)]));
    notes.push('package.json now has the scripts and dependencies of the template, and "type": "module".');
  }
  await createFiles(folder, files, finish).catch((error: unknown) => {
    throw fileError(error, 'write', folder);
  });
  return notes;
}

const textOf = (manifest: Manifest): string => `${JSON.stringify(manifest, null, 2)}\n`;

async function refuseObstacles(folder: string, paths: Iterable<string>): Promise<void> {
  const obstacles = await obstaclesIn(folder, paths);
  if (obstacles.length === 0) return;
  throw new Error(
    `${folder} already has ${obstacles.join(', ')}.\n` +
      'Nothing was written. Move those files, or name a new folder, as in "tabring init my-app".',
  );
}
