/**
 * A phone on a slow connection, in a real Chromium with a real keeper, beside y-websocket and HTTP. It needs Linux, root, nftables and python3.
 *
 *   npm run bench -- phone [--only WORK,…] [--rtt 150] [--down 10] [--up 2] [--loss 0] [--slow 1] [--items 200] [--times 5]
 *
 * The round trip is in ms, the rates in Mbit/s, the loss in percent. `--slow` makes the phone's processor so many times slower.
 *
 *   visit    ms until a returning tab shows its list, has another device's edit, and has its own one saved; `tap` counts from the page's request
 *   rest     the traffic of an open tab in 30 s
 *   wake     an edit of a tab that wakes with dead sockets
 *   photo    3 MB to and from the keeper, and an edit meanwhile
 *   direct   3 MB to another tab, without a keeper
 *   node     3 MB to and from `tabring keep`
 *   no-udp   `visit` in a network that drops UDP
 *
 * These run only if `--only` names them. Each takes two to three minutes, with `--devices 10` tabs that have a list and a text:
 *
 *   group, group-y-websocket   the phone's traffic in a kept room, and beside a central server
 *   group-no-udp               `group` in a network that drops UDP
 *   mesh, mesh-y-webrtc        the mean traffic of a tab without a keeper, with all tabs and their signaling on loopback
 */
import { mkdir, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { type BrowserContext, chromium } from '@playwright/test';
import { bundleOf } from '../../e2e/support/bundle.ts';
import { Namespaces } from '../../e2e/support/faults/namespaces.ts';
import { Internet, serverAddress } from '../../e2e/support/internet.ts';
import { launchOptionsWithout } from '../../e2e/support/launch.ts';
import { buildCli } from '../../scripts/build-cli.mjs';
import { withTimeout } from '../../src/async/timeout.ts';
import { createSealedSecret, formatInvitation } from '../../src/index.ts';
import { Connection } from './connection.ts';
import { groupCosts } from './group.ts';
import { type OpenTab, type Scene, stores, visit, works } from './works.ts';

/** The one without UDP comes last, since UDP stays blocked. */
const groups = {
  group: 'tabring-text',
  'group-y-websocket': 'y-websocket',
  mesh: 'tabring-text',
  'mesh-y-webrtc': 'y-webrtc',
  'group-no-udp': 'tabring-text',
};

const text = (standard: string) => ({ type: 'string', default: standard }) as const;
const { only, ...options } = parseArgs({
  options: {
    only: text(Object.keys(works).join()),
    rtt: text('150'),
    down: text('10'),
    up: text('2'),
    loss: text('0'),
    slow: text('1'),
    items: text('200'),
    times: text('5'),
    devices: text('10'),
  },
}).values;
const chosen = only.split(',');
for (const name of chosen)
  if (!(name in works || name in groups)) throw new Error(`there is no work "${name}": see --help`);
for (const [name, value] of Object.entries(options))
  if (!(Number(value) >= 0)) throw new Error(`--${name} must be a number`);
const lack = await Namespaces.unavailable();
if (lack !== undefined) throw new Error(lack);

const beside = (path: string): string => fileURLToPath(new URL(path, import.meta.url));
const origin = `http://${serverAddress}:7420`;
const peers = `${serverAddress}:7421`;
const topics = '127.0.0.1:7422';
const secret = createSealedSecret();
const cli = beside('../../node_modules/.cache/tabring-cli-phone');
/** In ms. */
const workMs = 400_000;

await using internet = await Internet.create();
const connection = await Connection.open(internet, options);
await startServers();
await using laptop = await browserOn(internet.server);
await using phone = await browserOn(connection.phone);
const scene: Scene = {
  connection,
  peers,
  times: Number(options.times),
  laptop: tabsOf(laptop, 1),
  phone: tabsOf(phone, Number(options.slow)),
  keep: (room) => tabring('keep', formatInvitation({ room, secret }, origin), '--data', join(internet.folder, 'node')),
};

console.log(
  `${options.rtt} ms, ${options.down}/${options.up} Mbit/s, ${options.loss}% loss, ${options.items} items, slowed ${options.slow} times`,
);
for (const store of chosen.some((name) => name in works) ? stores : []) {
  const page = await scene.laptop(store);
  await page.evaluate(
    (length) => phoneList.add(Array.from({ length }, (_, at) => `item ${at}`)),
    Number(options.items),
  );
  await page.close();
  print('first visit', { [store]: await visit(scene, store) });
}
for (const [name, work] of Object.entries(works)) {
  if (!chosen.includes(name)) continue;
  const rows = await withTimeout(workMs, work(scene), () => undefined);
  if (rows === undefined) throw new Error(`the work "${name}" has not ended within ${workMs / 1000} s`);
  print(name, rows);
}

for (const [name, page] of Object.entries(groups)) {
  if (!chosen.includes(name)) continue;
  const rows = await withTimeout(workMs, inGroup(name, page), () => undefined);
  if (rows === undefined) throw new Error(`the work "${name}" has not ended within ${workMs / 1000} s`);
  print(name, rows);
}

async function inGroup(work: string, page: string): ReturnType<typeof groupCosts> {
  const isMesh = work.startsWith('mesh');
  const size = Number(options.devices);
  if (work.endsWith('no-udp')) await connection.blockUdp();
  await using others = await chromium.launch(await launchOn(internet.server));
  const openIn = (device: BrowserContext) =>
    tabsOf(device, 1, isMesh ? 'http://127.0.0.1:7420' : origin)(page, { room: isMesh ? work : `kept-${work}` });
  return await groupCosts({
    size,
    items: Number(options.items),
    own: () => openIn(isMesh ? laptop : phone),
    other: async () => openIn(await others.newContext()),
    async measure(act) {
      if (!isMesh) return connection.measure(act);
      const { ms, kB, packets } = await connection.measure(act, 'loopback');
      return { ms, kB: kB / size, packets: packets / size };
    },
  });
}

function print(work: string, rows: Record<string, Record<string, number>>): void {
  for (const [name, figures] of Object.entries(rows)) {
    const cells = Object.entries(figures).map(([figure, value]) => `${figure} ${Math.round(value)}`.padEnd(15));
    console.log(work.padEnd(19) + name.padEnd(22) + cells.join('').trimEnd());
  }
}

function tabring(...args: readonly string[]): Promise<void> {
  return internet.start(internet.server, [process.execPath, join(cli, 'main.js'), ...args], /\n/);
}

async function startServers(): Promise<void> {
  const site = join(internet.folder, 'site');
  for (const store of new Set([...stores, ...Object.values(groups)])) {
    for (const [path, bytes] of await bundleOf(beside(`${store}-page.ts`))) {
      const file = join(site, path.replace('/main.js', `/${store}.js`));
      await mkdir(dirname(file), { recursive: true });
      await writeFile(file, bytes);
    }
    await writeFile(
      join(site, `${store}.html`),
      `<link rel="icon" href="data:,"><script type="module" src="/${store}.js"></script>`,
    );
  }
  await writeFile(join(site, 'index.html'), '');
  buildCli(cli);
  await writeFile(join(cli, 'package.json'), '{ "type": "module" }');
  await tabring('serve', '--static', site, '--host', '0.0.0.0', '--keep', join(internet.folder, 'rooms'));
  await internet.start(internet.server, [process.execPath, beside('peer-server.ts')], /served/, {
    PORT: '7421',
    TOPICS_PORT: '7422',
  });
}

/** The namespaces drop multicast, so browsers name their addresses. */
async function launchOn(namespace: string): Promise<{ executablePath: string; args: string[] }> {
  const { args } = launchOptionsWithout('WebRtcHideLocalIpsWithMdns');
  args.push('--no-proxy-server', `--unsafely-treat-insecure-origin-as-secure=${origin}`);
  return { executablePath: await internet.chromiumIn(namespace), args };
}

async function browserOn(namespace: string): Promise<BrowserContext> {
  const launch = await launchOn(namespace);
  return chromium.launchPersistentContext(`${launch.executablePath}.profile`, launch);
}

function tabsOf(browser: BrowserContext, slowdown: number, site = origin): OpenTab {
  return async (store, asked) => {
    const page = await browser.newPage();
    if (slowdown > 1)
      await (await browser.newCDPSession(page)).send('Emulation.setCPUThrottlingRate', { rate: slowdown });
    await page.goto(
      `${site}/${store}.html#${new URLSearchParams({ room: 'kept', secret, peers, topics, items: options.items, ...asked })}`,
    );
    // Playwright's first question takes the page's thread some 40 ms, so it waits until a visit has its times.
    if (asked?.missed) await page.waitForTimeout(1200 * slowdown);
    await page.waitForFunction(() => 'phoneList' in globalThis);
    return page;
  };
}
