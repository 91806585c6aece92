/** coturn on a machine in a cloud, as docs/OPERATION.md sets it up. */
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { getCertificate } from '@vitejs/plugin-basic-ssl';
import { fileInManual, settingsInManual, withChanges } from './documented-configs.ts';
import type { Host, Internet } from './internet.ts';

/** Returns the settings of the signaling server. */
export async function startCoturn(
  internet: Internet,
  { namespace, subnet, router }: Host,
  hasExternalIp = true,
): Promise<Record<string, string>> {
  const inFolder = (name: string): string => join(internet.folder, name);
  await writeFile(inFolder('pem'), await getCertificate(internet.folder, 'Tabring'));
  const config = withChanges(fileInManual('/etc/turnserver.conf'), {
    '/etc/coturn/fullchain.pem': inFolder('pem'),
    '/etc/coturn/privkey.pem': inFolder('pem'),
    '#external-ip=203.0.113.7/10.0.0.5': hasExternalIp ? `external-ip=${router.address}/${subnet}.2` : '',
  });
  await writeFile(inFolder('turnserver.conf'), config);
  const files = ['-c', inFolder('turnserver.conf'), '--userdb', inFolder('users'), '--pidfile', inFolder('pid')];
  await internet.start(
    namespace,
    ['turnserver', ...files, '--log-file', 'stdout', '--simple-log'],
    /Total General servers/,
  );
  return settingsInManual('in addition', { 'shop.example': router.address });
}
