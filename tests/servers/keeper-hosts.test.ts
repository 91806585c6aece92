/** The keeper's contract on both hosts. */
import { mkdtemp, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, describe, vi } from 'vitest';
import { Workerd } from '../../e2e/support/workerd.ts';
import { buildCli } from '../../scripts/build-cli.mjs';
import { keeperContract } from './keeper.contract.ts';
import { Tabring } from './keeper.fixture.ts';
import { filesIn, sealedContract, type WatchedHost } from './sealed.contract.ts';

const built = fileURLToPath(new URL('../../node_modules/.cache/tabring-cli-hosts', import.meta.url));
const tabring = new Tabring(join(built, 'main.js'));
beforeAll(() => buildCli(built));
afterAll(() => rm(built, { recursive: true }));

async function onNode(variables: Record<string, string>): Promise<WatchedHost> {
  const folder = await mkdtemp(join(built, 'rooms-'));
  let server = await tabring.serve(['--keep', folder], variables);
  const close = async () => void (await server.stop('SIGKILL'));
  return {
    url: server.url,
    async restart() {
      await close();
      server = await tabring.serve(['--keep', folder], { ...variables, PORT: new URL(server.url).port });
    },
    stored: () => filesIn(folder),
    get log() {
      return server.log;
    },
    backUp: (to) => tabring.run('backup', to, '--data', folder),
    close,
  };
}

async function onWorkerd(variables: Record<string, string>): Promise<WatchedHost> {
  const token = 'the-token-of-the-operator';
  const workerd = await Workerd.start({ hasKeeper: true, variables: { ...variables, TABRING_OPERATOR_TOKEN: token } });
  function backUp(to: string): Promise<string> {
    vi.stubEnv('TABRING_OPERATOR_TOKEN', token);
    return tabring.run('backup', to, '--data', workerd.url).finally(() => vi.unstubAllEnvs());
  }
  return Object.assign(workerd, { backUp });
}

describe.each([
  ['Node.js', onNode],
  ['workerd', onWorkerd],
])('[EDGE-6] on %s', (_, start) => {
  keeperContract(start);
  describe('sealed rooms', () => sealedContract(start));
});
