/**
 * A small internet of Linux network namespaces: one public network with the server, and private networks behind routers
 * with NAT. No namespace has a route to the machine's own network. The public addresses are reserved for examples (RFC 5737).
 *
 *     device 10.78.n.2 ── router 198.51.100.(10 + n) ──┐
 *     device 10.78.m.2 ── router 198.51.100.(10 + m) ──┴── bridge, and the server: 198.51.100.1
 */
import { type ChildProcess, execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { type Browser, chromium } from '@playwright/test';
import { launchOptions } from './launch.ts';
import { addNamespace, untilCableIsUp } from './network-namespace.ts';

const run = promisify(execFile);

export const serverAddress = '198.51.100.1';

export interface Router {
  readonly namespace: string;
  /** Its public address at the start. */
  readonly address: string;
}

export interface Host {
  readonly namespace: string;
  /** The first three numbers of its address, which ends with 2. Its router's ends with 1. */
  readonly subnet: string;
  readonly router: Router;
}

export interface RouterOptions {
  /** An ordinary NAT keeps a device's port for all destinations. A symmetric one takes another port for each. */
  readonly nat?: 'ordinary' | 'symmetric';
  /** If given, the router passes only TCP to these ports, and no UDP. */
  readonly onlyTcpPorts?: readonly number[];
}

let internets = 0;

export class Internet implements AsyncDisposable {
  /** For files of the test, which are deleted with the internet. */
  readonly folder: string;
  /** `Namespaces` removes those with this beginning if a run was ended before it could tidy up. */
  readonly #prefix = `tabring-${process.pid}-i${++internets}_`;
  /** The namespace of the public network, in which the server runs. */
  readonly server = `${this.#prefix}public`;
  readonly #namespaces: string[] = [];
  readonly #processes: ChildProcess[] = [];
  readonly #browsers: Browser[] = [];
  #subnets = 0;

  private constructor(folder: string) {
    this.folder = folder;
  }

  static async create(): Promise<Internet> {
    const internet = new Internet(await mkdtemp(join(tmpdir(), 'tabring-internet-')));
    await internet.#addNamespace(internet.server);
    await ip(
      internet.server,
      'link add name public type bridge',
      `address add ${serverAddress}/24 dev public`,
      'link set public up',
    );
    return internet;
  }

  /** From now on, the server's firewall passes UDP only to these ports, and answers to its own packets. */
  allowUdpPorts(...ports: readonly number[]): Promise<void> {
    return this.allowUdpPortsIn(this.server, ...ports);
  }

  /** The same for any machine. */
  async allowUdpPortsIn(namespace: string, ...ports: readonly number[]): Promise<void> {
    await nft(
      namespace,
      'add table ip firewall',
      'add chain ip firewall input { type filter hook input priority 0; }',
      `add rule ip firewall input iifname != lo ct state new udp dport != { ${ports.join(', ')} } drop`,
    );
  }

  /** Its devices reach the internet, and not each other, as in a Wi-Fi with client isolation. */
  async addRouter({ nat = 'ordinary', onlyTcpPorts }: RouterOptions = {}): Promise<Router> {
    const number = this.#namespaces.length;
    const router = { namespace: `${this.#prefix}${number}`, address: `198.51.100.${10 + number}` };
    await this.#addNamespace(router.namespace);
    await ip(
      this.server,
      `link add port${number} type veth peer name wan netns ${router.namespace}`,
      `link set port${number} master public up`,
    );
    await ip(router.namespace, `address add ${router.address}/24 dev wan`, 'link set wan up');
    await run('ip', ['netns', 'exec', router.namespace, 'sh', '-c', 'echo 1 > /proc/sys/net/ipv4/ip_forward']);
    await nft(
      router.namespace,
      'add table ip router',
      'add chain ip router out { type nat hook postrouting priority 100; }',
      `add rule ip router out oifname wan masquerade ${nat === 'symmetric' ? 'fully-random' : ''}`,
      // Without this rule, Linux would keep a port for each packet that comes unasked, and give the device another.
      'add chain ip router input { type filter hook input priority 0; }',
      'add rule ip router input iifname wan drop',
      'add chain ip router forward { type filter hook forward priority 0; }',
      'add rule ip router forward iifname != wan oifname != wan drop',
    );
    if (onlyTcpPorts !== undefined) {
      await nft(
        router.namespace,
        `add rule ip router forward oifname wan tcp dport { ${onlyTcpPorts.join(', ')} } accept`,
        'add rule ip router forward oifname wan drop',
      );
    }
    return router;
  }

  async addHost(router: Router): Promise<Host> {
    return this.#plug(await this.addMachine(), router);
  }

  /** Returns the namespace of a machine without a cable. */
  async addMachine(): Promise<string> {
    const namespace = `${this.#prefix}${this.#namespaces.length}`;
    await this.#addNamespace(namespace);
    return namespace;
  }

  /** A machine in a cloud: it has a private address, and its router passes on everything for the public one. */
  async addCloudHost(): Promise<Host> {
    const host = await this.addHost(await this.addRouter());
    const { namespace, address } = host.router;
    await nft(
      namespace,
      'add chain ip router in { type nat hook prerouting priority -100; }',
      `add rule ip router in ip daddr ${address} dnat to ${host.subnet}.2`,
    );
    return host;
  }

  /** The server's machine gets a further public address, which is not the one that it sends from. */
  async addServerAddress(): Promise<string> {
    const address = '198.51.100.2';
    await ip(this.server, `address add ${address}/24 dev public`);
    return address;
  }

  /** The router gets another public address, and forgets its mappings. Its devices notice nothing. */
  async renumber({ namespace, address }: Router): Promise<void> {
    const next = address.replace(/\d+$/, (last) => String(Number(last) + 100));
    await ip(namespace, `address del ${address}/24 dev wan`, `address add ${next}/24 dev wan`);
  }

  /** The device leaves its network for that of another router, as from Wi-Fi to mobile data. */
  async move({ namespace }: Host, router: Router): Promise<void> {
    await ip(namespace, 'link del eth');
    await this.#plug(namespace, router);
  }

  /** Returns the path of a program that runs Chromium in this namespace. */
  async chromiumIn(namespace: string): Promise<string> {
    const executablePath = join(this.folder, namespace);
    const script = `#!/bin/sh\nexec ip netns exec ${namespace} '${launchOptions.executablePath}' "$@"\n`;
    await writeFile(executablePath, script, { mode: 0o755 });
    return executablePath;
  }

  async browserOn({ namespace }: Host, args: readonly string[] = []): Promise<Browser> {
    const browser = await chromium.launch({
      executablePath: await this.chromiumIn(namespace),
      args: [...launchOptions.args, '--no-proxy-server', ...args],
    });
    this.#browsers.push(browser);
    return browser;
  }

  /** Starts a program in a namespace, and resolves when it has printed a text that matches. */
  async start(namespace: string, command: readonly string[], isReady: RegExp, environment = {}): Promise<void> {
    const child = spawn('ip', ['netns', 'exec', namespace, ...command], { env: { ...process.env, ...environment } });
    this.#processes.push(child);
    let output = '';
    await new Promise<void>((resolve, reject) => {
      const read = (text: Buffer): void => {
        output = (output + text).slice(-10_000);
        if (isReady.test(output)) resolve();
      };
      child.stdout.on('data', read);
      child.stderr.on('data', read);
      child.once('exit', () => reject(new Error(`${command.join(' ')} has ended: ${output}`)));
    });
  }

  /** Runs a program in a namespace to its end, and returns what it has printed, and the exit code if it fails. */
  output(namespace: string, command: readonly string[], environment = {}): Promise<string> {
    return new Promise((resolve) => {
      const options = { env: { ...process.env, ...environment } };
      execFile('ip', ['netns', 'exec', namespace, ...command], options, (error, stdout, stderr) =>
        resolve(stdout + stderr + (error ? `exit ${error.code}` : '')),
      );
    });
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all(this.#browsers.map((browser) => browser.close()));
    for (const child of this.#processes) {
      if (child.exitCode !== null || child.signalCode !== null) continue;
      const ended = once(child, 'exit');
      child.kill();
      await ended;
    }
    for (const namespace of this.#namespaces) await run('ip', ['netns', 'delete', namespace]);
    await rm(this.folder, { recursive: true, force: true });
  }

  async #addNamespace(name: string): Promise<void> {
    await addNamespace(name);
    this.#namespaces.push(name);
  }

  async #plug(namespace: string, router: Router): Promise<Host> {
    const number = ++this.#subnets;
    const subnet = `10.78.${number}`;
    await ip(
      router.namespace,
      `link add lan${number} type veth peer name eth netns ${namespace}`,
      `address add ${subnet}.1/24 dev lan${number}`,
      `link set lan${number} up`,
    );
    await ip(namespace, `address add ${subnet}.2/24 dev eth`, 'link set eth up', `route add default via ${subnet}.1`);
    await untilCableIsUp(namespace, 'eth');
    return { namespace, subnet, router };
  }
}

export async function ip(namespace: string, ...commands: readonly string[]): Promise<void> {
  for (const command of commands) await run('ip', ['-n', namespace, ...command.split(' ')]);
}

export async function nft(namespace: string, ...commands: readonly string[]): Promise<void> {
  await run('ip', ['netns', 'exec', namespace, 'nft', commands.join('; ')]);
}
