/** Sorts the unit tests into Vitest's projects. The invariant: each file is in exactly one. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Plugin } from 'vite';
import { root, testFiles, tierOf, tiers } from './tiers.ts';

/** Tests that open sockets or replace the platform. */
const ofThePlatform =
  /^(cli|scripts|signaling-server|tests(?!\/stores)|tests\/stores\/(bindings|browser|cli|node)|src\/(bindings|browser|keeper\/(cloudflare|node)|network|node|server|vite))\/|rotating-transport/;
const replacesGlobals =
  /vi\.(mock|doMock|resetModules|stub)|@vitest-environment|page\.fixture|fake-indexeddb|inspector\/promises/;

const needsOwnProcess = (file: string): boolean =>
  ofThePlatform.test(file) || replacesGlobals.test(readFileSync(join(root, file), 'utf8'));

const files = testFiles.filter((file) => file.endsWith('.test.ts'));

export const unitProjects = tiers.flatMap((tier) =>
  [false, true].map((isolate) => ({
    name: `${tier}-${isolate ? 'isolated' : 'shared'}`,
    isolate,
    include: files.filter((file) => tierOf(file) === tier && needsOwnProcess(file) === isolate),
  })),
);

/** A fixture adds its hooks to a test file when it loads. So files that share all other modules get their own copies of fixtures. */
export const ownFixtures: Plugin = {
  name: 'own-fixtures',
  enforce: 'pre',
  async resolveId(source, importer = '') {
    if (!source.endsWith('.fixture.ts')) return undefined;
    const [path = '', owner = encodeURIComponent(path)] = importer.split('?of=');
    const fixture = await this.resolve(source, path);
    return fixture && `${fixture.id}?of=${owner}`;
  },
};
