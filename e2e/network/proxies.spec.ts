/** Tabs behind nginx and two signaling servers, one of which is killed ([SIG-6]). */
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { fileURLToPath } from 'node:url';
import { expect, test } from '@playwright/test';
import { Cluster, nth } from '../support/cluster.ts';
import { figure, pageFolder, skip } from '../support/fixtures.ts';
import { freePort } from '../support/free-port.ts';
import { keepLinks } from '../support/page-scripts.ts';
import { lackOf, startProxy } from '../support/proxies.ts';
import type { Tab } from '../support/tab.ts';

test.use({ ignoreHTTPSErrors: true });

/** A server in its own process, which can be killed and started again on the same port. */
class Server implements AsyncDisposable {
  readonly address: string;
  #process: ChildProcess | undefined;

  private constructor(port: number) {
    this.address = `127.0.0.1:${port}`;
  }

  static async start(): Promise<Server> {
    const server = new Server(await freePort());
    await server.start();
    return server;
  }

  async start(): Promise<void> {
    const script = fileURLToPath(new URL('../support/serve.ts', import.meta.url));
    const args = ['--import', 'tsx', script, pageFolder(), ...this.address.split(':')];
    this.#process = spawn(process.execPath, args, { stdio: ['ignore', 'pipe', 'inherit'] });
    if (this.#process.stdout) await once(this.#process.stdout, 'data');
  }

  async kill(): Promise<void> {
    if (this.#process === undefined) return;
    const ended = once(this.#process, 'exit');
    this.#process.kill('SIGKILL');
    this.#process = undefined;
    await ended;
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.kill();
  }

  /** How many tabs it has. */
  async tabs(): Promise<number> {
    const response = await fetch(`http://${this.address}/metrics`);
    return Number(/^tabring_peers (\d+)/m.exec(await response.text())?.[1]);
  }
}

/** Notes all that the store reports about the signaling server from now on. */
function watchSignaling(): void {
  const states = new Set<string>();
  setInterval(() => states.add(tabring.view().signaling), 5);
  Reflect.set(globalThis, 'signalingStates', states);
}

const noticed = ({ page }: Tab) =>
  page.evaluate(() => ({ states: [...Reflect.get(globalThis, 'signalingStates')], links: links.connections.length }));

test('[SIG-6] behind nginx, rooms move from a killed server to the other one and back, and open tabs notice nothing', async ({
  browser,
}) => {
  // Tabs find the server that is back when they renew their socket, once a minute.
  test.setTimeout(300_000);
  const lack = lackOf('nginx');
  if (lack !== undefined) return skip(lack);
  await using one = await Server.start();
  await using two = await Server.start();
  await using proxy = await startProxy('nginx', [one.address, two.address]);
  const cluster = new Cluster(browser, proxy.url, 'kitchen');
  try {
    const tabs = await cluster.open(2, { scripts: [keepLinks] });
    await cluster.agreed();
    await nth(tabs, 0).put('before', 1);
    for (const { page } of tabs) await page.evaluate(watchSignaling);
    const before = await cluster.all(noticed);

    const [dying, other] = (await one.tabs()) === 2 ? [one, two] : [two, one];
    expect([await dying.tabs(), await other.tabs()]).toEqual([2, 0]);
    const from = performance.now();
    await dying.kill();
    await expect.poll(() => other.tabs(), { intervals: [10] }).toBe(2);
    figure(`both tabs were at the other server after ${Math.round(performance.now() - from)} ms`);
    expect((await nth(tabs, 1).put('after', 2)).quorum).toBe('met');
    expect(await cluster.all(noticed)).toEqual(before.map(({ links }) => ({ states: ['open'], links })));
    expect(cluster.errors).toEqual([]);

    await dying.start();
    await expect.poll(async () => (await fetch(`http://${dying.address}/healthz`)).status).toBe(200);
    await expect.poll(() => dying.tabs(), { timeout: 120_000 }).toBe(2);
    expect(await other.tabs()).toBe(0);
    expect(await cluster.all(noticed)).toEqual(before.map(({ links }) => ({ states: ['open'], links })));

    const [newcomer] = await cluster.open(1);
    await cluster.agreed();
    expect((await newcomer?.get('before'))?.values).toEqual([1]);
  } finally {
    await cluster.close();
  }
});
