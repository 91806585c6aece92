/** A phone at the far end of a slow connection to the server. Both machines are network namespaces. */
import { fileURLToPath } from 'node:url';
import { type Internet, ip, nft, serverAddress } from '../../e2e/support/internet.ts';

export interface Conditions {
  /** In ms. */
  readonly rtt: string;
  /** In Mbit/s. */
  readonly down: string;
  readonly up: string;
  /** In percent of the packets. */
  readonly loss: string;
}

const phoneAddress = '198.51.100.200';

export class Connection {
  readonly #internet: Internet;
  readonly phone: string;

  private constructor(internet: Internet, phone: string) {
    this.#internet = internet;
    this.phone = phone;
  }

  static async open(internet: Internet, { rtt, down, up, loss }: Conditions): Promise<Connection> {
    const { server } = internet;
    const phone = await internet.addMachine();
    const script = fileURLToPath(new URL('connection.py', import.meta.url));
    await internet.start(server, ['python3', script, 'eth0', 'eth1', rtt, down, up, loss], /is there/);
    await ip(server, `link set eth1 netns ${phone}`, 'link delete public');
    for (const [machine, device, address] of [
      [server, 'eth0', serverAddress],
      [phone, 'eth1', phoneAddress],
    ] as const) {
      // WebRTC needs a default route. The browser's own requests to elsewhere would be counted, so they are dropped.
      await ip(
        machine,
        `address add ${address}/24 dev ${device}`,
        `link set ${device} up`,
        `route add default dev ${device}`,
      );
      await nft(
        machine,
        'add table inet phone',
        'add chain inet phone output { type filter hook output priority 0; policy drop; }',
        `add rule inet phone output ip daddr { 127.0.0.1, ${serverAddress}, ${phoneAddress} } accept`,
      );
    }
    return new Connection(internet, phone);
  }

  /** The time of the work, and the phone's traffic meanwhile, in both directions and with all headers. `loopback`: that within the server's machine. */
  async measure(
    work: () => Promise<unknown>,
    of: 'phone' | 'loopback' = 'phone',
  ): Promise<{ ms: number; kB: number; packets: number }> {
    const before = await this.#traffic(of);
    const begun = performance.now();
    await work();
    const ms = performance.now() - begun;
    const after = await this.#traffic(of);
    return { ms, kB: (after.bytes - before.bytes) / 1000, packets: after.packets - before.packets };
  }

  async #traffic(of: 'phone' | 'loopback'): Promise<{ bytes: number; packets: number }> {
    const [machine, device] = of === 'phone' ? [this.phone, 'eth1'] : [this.#internet.server, 'lo'];
    const [{ stats64 }] = JSON.parse(
      await this.#internet.output(machine, ['ip', '-json', '-stats', 'link', 'show', device]),
    );
    return { bytes: stats64.rx.bytes + stats64.tx.bytes, packets: stats64.rx.packets + stats64.tx.packets };
  }

  /** In both directions, and before the connection, as a firewall does. */
  async blockUdp(): Promise<void> {
    await nft(this.phone, 'insert rule inet phone output ip protocol udp drop');
    await nft(this.#internet.server, `insert rule inet phone output ip daddr ${phoneAddress} ip protocol udp drop`);
  }

  /** The phone's open TCP connections carry nothing until the result is disposed of, as when a NAT has forgotten them. */
  async forgetConnections(): Promise<AsyncDisposable> {
    const open = await this.#internet.output(this.phone, ['ss', '-Htn', 'state', 'established']);
    const ports = [...open.matchAll(new RegExp(`${phoneAddress}:(\\d+)`, 'g'))].map(([, port]) => port).join(', ');
    await nft(
      this.phone,
      'add table ip forgotten',
      'add chain ip forgotten out { type filter hook output priority 0; }',
      `add rule ip forgotten out tcp sport { ${ports} } drop`,
      'add chain ip forgotten in { type filter hook input priority 0; }',
      `add rule ip forgotten in tcp dport { ${ports} } drop`,
    );
    return { [Symbol.asyncDispose]: () => nft(this.phone, 'delete table ip forgotten') };
  }
}
