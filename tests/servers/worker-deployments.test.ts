/** What outlasts an object's memory on Cloudflare: its sockets, also through a deployment, and its alarm. */

import { once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { expect, onTestFinished, test } from 'vitest';
import { WebSocket } from 'ws';
import { Workerd, type WorkerdOptions } from '../../e2e/support/workerd.ts';
import { ann, bob, cat, payload } from '../../signaling-server/pair.fixture.ts';
import { createSecret, openCollection, openSync, revokeInvitation, roomSpace, type Store } from '../../src/index.ts';
import { nameAtServer } from '../../src/keeper/same-room.ts';
import { joinOf, TestClient } from '../../src/server/test-client.ts';
import { protocolsOf, resumeProtocol } from '../../src/wire/signaling/link-request.ts';
import { keepKeys, openTab, valuesIn } from './kept-tabs.fixture.ts';

const patience = { timeout: 30_000, interval: 100 };
const place = { room: 'kitchen' };

async function run(options: WorkerdOptions) {
  const main = fileURLToPath(new URL('worker-deployments.fixture.ts', import.meta.url));
  const workerd = await Workerd.start({ hasKeeper: true, main, ...options });
  onTestFinished(() => workerd.close());
  return Object.assign(workerd, {
    bind: (bindings: object) => fetch(workerd.url, { method: 'PUT', body: JSON.stringify(bindings) }),
    rooms: async (): Promise<unknown[]> => (await fetch(workerd.url)).json(),
  });
}

async function hibernate(workerd: Workerd): Promise<void> {
  await expect.poll(async () => (await workerd.usage()).timers, patience).toBe(0);
  await workerd.hibernate();
}

const version = (id: string) => ({ CF_VERSION_METADATA: { id } });

/** The next wake finds the sockets of an earlier deployment. */
async function deploy(workerd: Awaited<ReturnType<typeof run>>, bindings: object = {}): Promise<void> {
  await workerd.bind({ ...version('two'), ...bindings });
  await hibernate(workerd);
}

async function joinAs(url: string, id: string, isMember: boolean, room = 'kitchen') {
  const client = await TestClient.open(url);
  client.say(joinOf({ room, id, instance: 'one', token: `the token of ${id}`, isMember }));
  return Object.assign(client, { welcome: await client.hear() });
}

const peerOf = (id: string) => ({ id, instance: 'one' });

test.each([
  ['a version', { CF_VERSION_METADATA: { id: 'one' } }, { CF_VERSION_METADATA: { id: 'two' } }],
  ['a variable, without the binding for versions', {}, { TABRING_ORIGINS: 'https://shop.example' }],
])('[EDGE-23] a socket outlasts hibernation, but not the deployment of %s', async (_, variables, deployed) => {
  const workerd = await run({ variables });
  const client = await TestClient.join(workerd.url, 'kitchen', ann);
  await client.hear();
  await hibernate(workerd);
  await TestClient.join(workerd.url, 'kitchen', bob);
  expect(await client.hear()).toMatchObject({ type: 'joined' });

  await workerd.bind(deployed);
  await hibernate(workerd);
  const closed = client.closed();
  await TestClient.open(workerd.url);
  expect(await closed).toBe(1001);
});

test('[EDGE-25] the tabs of an earlier deployment keep their places until they are back, or have had time for that', async () => {
  const workerd = await run({ variables: version('one') });
  const [returning, frozen] = [await joinAs(workerd.url, ann, true), await joinAs(workerd.url, bob, true)];
  await deploy(workerd);
  const closed = Promise.all([returning.closed(), frozen.closed()]);

  const newcomer = await joinAs(workerd.url, cat, false);
  expect(await closed).toEqual([1001, 1001]);
  expect(newcomer.welcome).toMatchObject({ peers: expect.arrayContaining([peerOf(ann), peerOf(bob)]) });
  expect((await joinAs(workerd.url, cat, false, 'attic')).welcome).toMatchObject({ peers: [] });
  newcomer.say({ type: 'signal', to: ann, payload });
  newcomer.say({ type: 'ping', isMember: false });
  expect(await newcomer.hear()).toEqual({ type: 'pong' });
  const back = await joinAs(workerd.url, ann, true);
  expect(back.welcome).toMatchObject({ peers: [peerOf(bob), peerOf(cat)] });
  expect(await back.hear()).toEqual({ type: 'signal', from: peerOf(cat), payload });

  expect(await newcomer.hear()).toEqual({ type: 'left', peer: peerOf(bob) });
  newcomer.say({ type: 'signal', to: ann, payload });
  expect([await back.hear(), await back.hear()]).toMatchObject([{ type: 'left' }, { type: 'signal' }]);
  expect((await workerd.usage()).timers).toBe(0);
});

test('[EDGE-25] a crowd stays a crowd, whose newcomer hears of members though a visitor is back first', async () => {
  const workerd = await run({ variables: { ...version('one'), TABRING_CROWDED_ABOVE: 4 } });
  const visitor = 'v'.repeat(12);
  for (const letter of 'vwxyz') await joinAs(workerd.url, letter.repeat(12), false);
  await joinAs(workerd.url, ann, true);
  await deploy(workerd);
  for (const id of [visitor, cat])
    expect((await joinAs(workerd.url, id, false)).welcome).toMatchObject({ peers: [peerOf(ann)], isPart: true });
});

test('[EDGE-25] a tab keeps no place if it was silent for too long, or if its end wakes the object', async () => {
  const workerd = await run({ variables: version('one') });
  const leaving = await joinAs(workerd.url, ann, true);
  await deploy(workerd);
  leaving.socket.close();
  await leaving.closed();
  expect((await joinAs(workerd.url, bob, true)).welcome).toMatchObject({ peers: [] });

  await deploy(workerd, { ...version('three'), TABRING_SILENCE_MS: 500 });
  await sleep(500);
  expect((await joinAs(workerd.url, cat, true)).welcome).toMatchObject({ peers: [] });
});

test('[EDGE-25] a new device that wakes the object finds the data of a room without a keeper', async () => {
  const workerd = await run({ variables: version('one') });
  await using tab = await openTab(workerd, place);
  await tab.put('rum', 'rum');
  await deploy(workerd);
  expect(await valuesIn(workerd, place)).toEqual(['rum']);
});

/** Code that makes the Worker write this expression of `value` in place of each attachment. */
const writing = (written: string): string => `const { serializeAttachment } = WebSocket.prototype;
  WebSocket.prototype.serializeAttachment = function (value) { serializeAttachment.call(this, value && (${written})); };`;

const laterFormat = '{ format: 1000, admittedBy: value.admittedBy, client: "unknown", session: 7 }';

test('[EDGE-25] after attachments of an unknown format, only a join without a ring waits for their tabs', async () => {
  const workerd = await run({ prelude: writing(laterFormat) });
  await joinAs(workerd.url, ann, true);
  await hibernate(workerd);
  const newcomer = await TestClient.open(workerd.url);
  newcomer.say(joinOf({ room: 'kitchen', ...peerOf(cat), isMember: false }));
  expect((await joinAs(workerd.url, ann, true)).welcome).toMatchObject({ peers: [] });
  expect(await newcomer.hear()).toMatchObject({ type: 'welcome', peers: [peerOf(ann)] });
});

test.each([
  ['one', 'open'],
  ['two', 'closed'],
])('[EDGE-25] a tab that version one has admitted is in its room under version %s, %s', async (id, end) => {
  const workerd = await run({ variables: version(id), prelude: writing('{ ...value, admittedBy: "one" }') });
  const client = await joinAs(workerd.url, ann, true);
  await hibernate(workerd);
  expect((await joinAs(workerd.url, bob, false)).welcome).toMatchObject({ peers: [peerOf(ann)] });
  const heard = client.hear().then(
    () => 'open',
    () => 'closed',
  );
  expect(await heard).toBe(end);
});

test.each([
  ['no format', '{ ...value, format: undefined, admittedBy: undefined }'],
  ['an earlier format', '{ ...value, format: 1 }'],
  ['a later format', laterFormat],
])('[EDGE-23] a tab whose sockets have attachments of %s connects again, and loses no write', async (_, written) => {
  const workerd = await run({ prelude: writing(written) });
  await using tab = await openTab(workerd, place, { keep: true });
  await tab.put('rum', 'rum');
  await tab.keep();
  await hibernate(workerd);
  const before = await workerd.usage();
  await tab.put('tea', 'tea');
  await expect.poll(() => openSync(tab).snapshot().saved, patience).toBe('server');
  expect((await workerd.usage()).workerRequests).toBeGreaterThan(before.workerRequests);
  await tab.close();
  expect(await valuesIn(workerd, place)).toEqual(['rum', 'tea']);
});

/** A question to a member is not repeated, so it is answered only if no link has lost a frame. */
function askOthers(tab: Store<unknown>) {
  const { members, self } = tab.view();
  return Promise.all(members.filter(({ id }) => id !== self.id).map(({ id }) => tab.ask(id)));
}

const kept = { quorum: 'met', kept: true, hinted: [] };

const wakingRequests: Record<string, (tab: Store<unknown>) => Promise<void>> = {
  get: async (tab) => expect(await tab.get('rum')).toMatchObject({ values: ['rum'], quorum: 'met' }),
  put: async (tab) => expect(await tab.put('tea', 'tea')).toMatchObject(kept),
  delete: async (tab) => expect(await tab.delete('rum')).toMatchObject(kept),
  async edit(tab) {
    await using list = await openCollection(tab, 'list/');
    expect(await list.set('tea', { cups: 1 })).toMatchObject({ quorum: 'met', kept: true });
  },
  async keys(tab) {
    const [listing, keys] = [tab.keys(), [] as string[]];
    for await (const key of listing) keys.push(key);
    expect([keys, listing.unreached]).toEqual([['rum'], []]);
  },
  ask: async (tab) => expect(await askOthers(tab)).toHaveLength(2),
  roomSpace: async (tab) => expect(await roomSpace(tab)).toMatchObject({ limitBytes: 50_000_000 }),
  revoke: async (tab) => expect(await revokeInvitation(tab)).toEqual(expect.any(String)),
};

test('[EDGE-26] a request that wakes a room after a deployment gets its usual answer', async () => {
  const workerd = await run({ variables: version('one') });
  const opened = Object.entries(wakingRequests).map(async ([room, request]) => {
    const invitation = { room, secret: createSecret() };
    const tabs = [await openTab(workerd, invitation), await openTab(workerd, invitation)] as const;
    for (const tab of tabs) onTestFinished(() => tab.close());
    // On a busy machine, a put would not wait long enough for the keeper.
    await tabs[0].configure({ hedgeAfterMs: 3000 });
    await tabs[0].put('rum', 'rum');
    await tabs[0].keep();
    return () => request(tabs[0]);
  });
  const requests = await Promise.all(opened);
  await deploy(workerd);
  for (const request of requests) await request();
});

test('[EDGE-23] [EDGE-26] a deployed login keeps an open tab from resuming its link, and its write from the keeper', async () => {
  const workerd = await run({ variables: version('one') });
  await using tab = await openTab(workerd, place);
  await tab.put('rum', 'rum');
  await tab.keep();
  await deploy(workerd, { LOGIN: true });
  expect(await tab.put('tea', 'tea')).not.toHaveProperty('kept');
  await expect.poll(async () => (await workerd.usage()).timers, patience).toBe(0);
  await tab.close();
  await workerd.bind({ LOGIN: false });
  expect(await valuesIn(workerd, place)).toEqual(['rum']);
});

test('[EDGE-26] the keeper does not wait for a tab whose end wakes it', async () => {
  const workerd = await run({ variables: version('one') });
  await using tab = await openTab(workerd, place);
  await tab.keep();
  await deploy(workerd);
  const { messages } = await workerd.usage();
  await tab.close();
  // The ends of its link, and of its socket for signaling.
  await expect.poll(async () => (await workerd.usage()).messages, patience).toBe(messages + 2);
  expect((await workerd.usage()).timers).toBe(0);
});

test('[EDGE-26] a socket resumes no link that does not wait for it', async () => {
  const workerd = await run({});
  await keepKeys(workerd, place, ['rum']);
  const room = nameAtServer({ app: '', ...place });
  const protocolOf = async (...further: string[]): Promise<string> => {
    const protocols = [...protocolsOf({ room, nonce: 'one' }), ...further];
    const socket = new WebSocket(workerd.url.replace('http', 'ws'), protocols, { origin: workerd.url });
    await once(socket, 'open');
    socket.close();
    return socket.protocol;
  };
  expect(await protocolOf()).toMatch(/^tabring-link/);
  expect(await protocolOf(resumeProtocol)).toBe('tabring');
});

test.each(['used-up writes', 'a wrong setting'])(
  '[EDGE-24] a room expires after its alarm has met %s',
  async (fault) => {
    const workerd = await run({ variables: { TABRING_KEEPER_UNUSED_DAYS: 30 } });
    await workerd.bind({ ALARM_MS: 100 });
    await keepKeys(workerd, place, ['darjeeling']);
    const due = { TABRING_KEEPER_UNUSED_DAYS: 0.000001 };
    await workerd.useUp('rows written');
    await workerd.bind(fault === 'used-up writes' ? due : { TABRING_KEEPER_UNUSED_DAYS: 'soon' });
    await workerd.abort();
    await expect.poll(() => workerd.log.split("A room's alarm failed").length, patience).toBeGreaterThan(8);

    await workerd.bind(due);
    await workerd.abort();
    await workerd.useUp('');
    await expect.poll(async () => (await workerd.stored()).includes('darjeeling'), patience).toBe(false);
    await expect.poll(workerd.rooms, patience).toEqual([]);
  },
);

test('[EDGE-24] listing the rooms sets an alarm that was lost', async () => {
  const workerd = await run({ variables: { TABRING_KEEPER_UNUSED_DAYS: 0.000001 } });
  await workerd.bind({ ALARM_MS: 0 });
  await keepKeys(workerd, place, ['darjeeling']);
  await workerd.abort();
  await workerd.bind({ ALARM_MS: 100 });
  expect(await workerd.rooms()).toHaveLength(1);
  await expect.poll(async () => (await workerd.stored()).includes('darjeeling'), patience).toBe(false);
});
