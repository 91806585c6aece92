/**
 * Network namespaces whose addresses do not change by themselves. Chromium ends every request with ERR_NETWORK_CHANGED when its
 * machine gains an address or a cable comes up.
 */
import { execFile } from 'node:child_process';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';

const run = promisify(execFile);

export async function addNamespace(name: string): Promise<void> {
  await run('ip', ['netns', 'add', name]);
  await run('ip', ['-n', name, 'link', 'set', 'lo', 'up']);
  // Linux would probe a cable's IPv6 address for duplicates, and announce it up to 2 s later. A kernel without IPv6 lacks the file.
  const probing = '/proc/sys/net/ipv6/conf/default/accept_dad';
  await run('ip', ['netns', 'exec', name, 'sh', '-c', `[ ! -e ${probing} ] || echo 0 > ${probing}`]);
}

/** Linux may report a cable as up only a second after both of its ends are. */
export async function untilCableIsUp(namespace: string, cable: string): Promise<void> {
  for (let attempt = 0; attempt < 600; attempt++) {
    const { stdout } = await run('ip', ['-n', namespace, 'address', 'show', 'dev', cable]);
    if (stdout.includes('state UP') && !stdout.includes('tentative')) return;
    await sleep(50);
  }
  throw new Error(`The cable ${cable} of the namespace ${namespace} did not come up.`);
}
