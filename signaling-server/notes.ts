/** Notes that the commands print after the address of the page. */
import type { StunStatus } from './server.ts';

/** Another program listens on the port, or the system lets no program do so. */
export type PortObstacle = 'taken' | 'reserved';

/** `url`: the page's address. Undefined if the server has the wanted port. */
export function portNote(wanted: number, url: string, obstacle: PortObstacle = 'taken'): string | undefined {
  const usual = new URL(url);
  if (usual.port === String(wanted)) return undefined;
  usual.port = String(wanted);
  if (obstacle === 'reserved')
    return (
      `The system has reserved port ${wanted}, as Windows does for Hyper-V. Browsers keep separate data for each port, so this address ` +
      `does not show the data of ${usual.origin}. Reserved ports can change at a restart: to keep one address, choose a port with --port.`
    );
  return (
    `Port ${wanted} is taken, perhaps by another Tabring. Browsers keep separate data for each port, so this address ` +
    `does not show the data of ${usual.origin}. To see that data, open ${usual.origin}, or stop the program there and start again.`
  );
}

export const certificateNote =
  'The certificate is self-signed. Browsers warn once, and do not keep the page for offline use. iPhones and iPads load ' +
  'the page, but never join. For those, set TABRING_CERT and TABRING_KEY to the files of a certificate that your ' +
  'devices trust, such as one from mkcert.';

/** Undefined if the process can open files for `wanted` tabs. */
export const filesNote = (tabs: number, wanted: number): string | undefined =>
  tabs < wanted
    ? `The open file limit allows only ${tabs} tabs at a time, not ${wanted}: to allow more, raise it with ulimit -n.`
    : undefined;

/** `isForgotten`: the server is behind a proxy, and no setting says how its tabs learn their public addresses. */
export function stunNote(stun: StunStatus, isForgotten: boolean): string | undefined {
  if (stun.state === 'on')
    return `It answers STUN on UDP port ${stun.port}. Open that port in the firewall, so that tabs on different networks can connect.`;
  if (stun.state === 'off')
    return isForgotten
      ? 'Without STUN, tabs on different networks connect only through a keeper. Set TABRING_STUN_PORT=3478, and open that UDP port in the firewall.'
      : undefined;
  const { code }: { code?: unknown } = Object(stun.error);
  if (code === 'EADDRNOTAVAIL' || code === 'ENOTFOUND' || code === 'EAI_AGAIN')
    return 'STUN is off, because TABRING_UDP_HOST is not an address of this machine: correct it.';
  const reason = code === 'EADDRINUSE' ? 'is taken' : `cannot be opened (${String(code ?? stun.error)})`;
  return (
    `UDP port ${stun.port} ${reason}, so STUN is off, and tabs on different networks may not connect. ` +
    'Choose another port with TABRING_STUN_PORT, or set a STUN server with TABRING_STUN.'
  );
}
