/** The keeper's contract on both hosts. */
import { mkdtemp, readdir, readFile, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, describe } from 'vitest';
import { Workerd } from '../../e2e/support/workerd.ts';
import { buildCli } from '../../scripts/build-cli.mjs';
import { keeperContract } from './keeper.contract.ts';
import { Tabring } from './keeper.fixture.ts';

describe('[EDGE-6] on Node.js', () => {
  const built = fileURLToPath(new URL('../../node_modules/.cache/tabring-cli-hosts', import.meta.url));
  const tabring = new Tabring(join(built, 'main.js'));
  beforeAll(() => buildCli(built));
  afterAll(() => rm(built, { recursive: true }));

  keeperContract(async (variables) => {
    const folder = await mkdtemp(join(built, 'rooms-'));
    let server = await tabring.serve(['--keep', folder], variables);
    const close = async () => void (await server.stop('SIGKILL'));
    return {
      url: server.url,
      async restart() {
        await close();
        server = await tabring.serve(['--keep', folder], { ...variables, PORT: new URL(server.url).port });
      },
      async stored() {
        // A name may be that of a folder, or of a file that has just gone.
        const read = (name: string) => readFile(join(folder, name), 'latin1').catch(() => '');
        return (await Promise.all((await readdir(folder, { recursive: true })).map(read))).join('');
      },
      close,
    };
  });
});

describe('[EDGE-6] on workerd', () => {
  keeperContract((variables) => Workerd.start({ hasKeeper: true, variables }));
});
