/** The server's STUN, as another implementation sees it. */
import { execFile } from 'node:child_process';
import { networkInterfaces } from 'node:os';
import { promisify } from 'node:util';
import { expect, onTestFinished, test } from 'vitest';
import { isOnPath } from '../../scripts/programs.mjs';
import { serve } from '../../signaling-server/command.ts';

const hasIpv6 = Object.values(networkInterfaces()).some((addresses) =>
  addresses?.some(({ address }) => address === '::1'),
);
const loopbacks = hasIpv6 ? ['127.0.0.1', '::1'] : ['127.0.0.1'];

test.for(loopbacks)('[SIG-14] the client of coturn at %s learns its address', async (address, { skip }) => {
  const program = 'turnutils_stunclient';
  if (!isOnPath(program)) return skip('coturn is not installed');
  const { server } = await serve({ environment: { PORT: '0', TABRING_STUN_PORT: '0' }, args: [] });
  onTestFinished(() => server.close());
  const port = server.stun.state === 'on' ? server.stun.port : 0;
  const { stdout } = await promisify(execFile)(program, ['-p', String(port), address], { timeout: 20_000 });
  expect(stdout).toContain(`UDP reflexive addr: ${address}:`);
});
