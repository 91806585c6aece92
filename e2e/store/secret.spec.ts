/** Rooms with a secret ([SEC-1]): pages that have it work as usual, and all others see and hear nothing. */
import { expect, type Page } from '@playwright/test';
import { type Cluster, nth } from '../support/cluster.ts';
import { figure, test } from '../support/fixtures.ts';
import { keepLinks } from '../support/page-scripts.ts';
import { invitation, type Tab } from '../support/tab.ts';

/** Runs in a page of another room, which claims to be in this one. */
const intrude = (room: string) => ({
  content: `{
    const { send } = WebSocket.prototype;
    WebSocket.prototype.send = function (text) {
      const message = JSON.parse(text);
      send.call(this, message.type === 'join' ? JSON.stringify({ ...message, room: ${JSON.stringify(room)} }) : text);
    };
  }`,
});

/** Runs in an invited page: a stranger in the middle has replaced the certificate of each peer by its own. */
function seeOtherCertificates(): void {
  const { prototype } = RTCPeerConnection;
  const native = Object.getOwnPropertyDescriptor(prototype, 'remoteDescription')?.get;
  Object.defineProperty(prototype, 'remoteDescription', {
    get(this: RTCPeerConnection) {
      const own: RTCSessionDescription | null = native?.call(this);
      const sdp = own?.sdp.replace(/(?<=sha-256 )../, (first) => (first === '00' ? '01' : '00'));
      return own && { type: own.type, sdp };
    },
  });
}

/** Opens a page without waiting for it, since it gets nowhere. */
async function send(cluster: Cluster, url: string, ...scripts: (ReturnType<typeof intrude> | (() => void))[]) {
  const context = await cluster.newContext({ scripts: [...scripts, keepLinks] });
  const page = await context.newPage();
  await page.goto(url);
  return page;
}

const rejectedBy = async (tab: Tab) => (await tab.view()).rejected;
const openChannels = (page: Page): Promise<number> =>
  page.evaluate(() => links.channels.filter(({ readyState }) => readyState === 'open').length);

test('[SEC-1] pages with the secret are in, and the signaling server and pages at the door learn nothing', async ({
  cluster,
  server,
}) => {
  const frames: string[] = [];
  const prepare = async (page: Page): Promise<void> => {
    page.on('websocket', (socket) => {
      const record = ({ payload }: { payload: string | Buffer }): void => void frames.push(String(payload));
      socket.on('framesent', record);
      socket.on('framereceived', record);
    });
  };
  const [first] = await cluster.open(1, { url: server.url, prepare, scripts: [keepLinks] });
  const url = await invitation(first);
  const secret = new URLSearchParams(url.replace(/.*\?/, '')).get('s') ?? '';
  expect(secret).toHaveLength(43);
  await first.put('pantry', 'saffron');
  await cluster.open(2, { url, prepare, scripts: [keepLinks] });
  await cluster.agreed();
  for (const tab of cluster.tabs) expect((await tab.get('pantry')).values).toEqual(['saffron']);

  const seen = frames.join('\n');
  expect(seen.match(/"type":"signal"/g)?.length).toBeGreaterThan(4);
  const [, name = ''] = /~([\w-]+)/.exec(url) ?? [];
  expect(name.length).toBeGreaterThan(8);
  // Sealed text looks random, and random text can contain short words. So these words are long.
  for (const word of [secret, name, 'pantry', 'saffron', 'ice-ufrag', 'offer', 'candidate', 'fingerprint', '127.0.0.1'])
    expect(seen).not.toContain(word);

  const { room } = JSON.parse(frames.find((frame) => frame.includes('"join"')) ?? '');
  const rejected = await rejectedBy(first);
  expect(rejected).toEqual({});
  const without = await send(cluster, `${server.url}/#/r/kitchen`, intrude(room));
  const otherSecret = url.replace(secret, secret.split('').toReversed().join('').replace(/^./, 'A'));
  const [wrong] = await cluster.open(1, { url: otherSecret, scripts: [keepLinks, intrude(room)] });
  cluster.forget(wrong);
  const between = await send(cluster, url, seeOtherCertificates);
  // The signaling server lists the first two intruders as present, and one of them has asked for links. The last intruder has
  // made some.
  await expect
    .poll(() => rejectedBy(first))
    .toMatchObject({
      presence: expect.any(Number),
      signal: expect.any(Number),
      proof: expect.any(Number),
    });
  expect((await wrong.get('pantry')).found).toBe('never');
  expect((await wrong.view()).links).toEqual([]);
  for (const page of [without, wrong.page]) expect(await page.evaluate(() => links.connections.length)).toBe(0);
  expect(await between.evaluate(() => 'tabring' in globalThis)).toBe(false);
  await cluster.agreed();

  // Members introduce each other, too, with messages that the member between them cannot read.
  await server.close();
  const second = nth(cluster.tabs, 1);
  const made = await second.page.evaluate(() => links.connections.length);
  await second.page.evaluate(() => links.breakOne());
  const mended = await cluster.until(async () => {
    expect(await second.page.evaluate(() => links.connections.length)).toBeGreaterThan(made);
    for (const { page } of cluster.tabs) expect(await openChannels(page)).toBe(2);
  });
  figure(`a broken link of a closed room was made again through the third tab in ${mended} ms`);
  expect((await second.put('pantry', 'thyme')).quorum).toBe('met');
});

test('[SEC-3] the link of a room is replaced while its tabs write, and the old link opens it no more', async ({
  cluster,
  server,
}) => {
  const [first] = await cluster.open(1, { url: server.url });
  const old = await invitation(first);
  const [second, , away] = await cluster.open(3, { url: old });
  await cluster.agreed();
  await first.put('pantry', 'saffron');
  await cluster.closeTab(away);

  const writing = second.page.evaluate(async () => {
    const receipts = [];
    for (let at = 0; !('isEnough' in globalThis); at++) receipts.push(await tabring.put(`note ${at}`, at));
    return receipts.map(({ acks }) => acks.length);
  });
  const { page } = first;
  await page.getByRole('button', { name: 'More about this link' }).click();
  await page.getByText('Has this link reached the wrong people?').click();
  await page.getByRole('button', { name: 'Replace the link' }).click();
  await expect(page.getByTestId('replaced')).toContainText('this is the new link');
  const url = (await page.getByTestId('invite-link').textContent()) ?? '';
  await page.getByRole('button', { name: 'Close' }).click();
  await second.page.evaluate(() => Object.assign(globalThis, { isEnough: true }));
  const acks = await writing;
  figure(`${acks.length} puts while the link was replaced, by ${Math.min(...acks)} nodes at least`);
  expect(Math.min(...acks)).toBeGreaterThan(0);
  expect(url).not.toBe(old);
  for (const tab of cluster.tabs) {
    await expect.poll(() => invitation(tab)).toBe(url);
    expect(tab.page.url()).toBe(url);
  }

  const [late] = await cluster.open(1, { url: old });
  cluster.forget(late);
  expect((await late.get('pantry')).found).toBe('never');
  expect((await late.view()).links).toEqual([]);

  const idBefore = second.id;
  await cluster.reload(second);
  expect(second.id).toBe(idBefore);
  const invited = await cluster.openIn(away.page.context(), { url });
  for (const tab of [second, invited]) expect((await tab.get('pantry')).values).toEqual(['saffron']);
  const notes = await second.getAll(acks.map((_, at) => `note ${at}`));
  expect(notes.filter(({ values }, at) => values[0] !== at)).toEqual([]);
});
