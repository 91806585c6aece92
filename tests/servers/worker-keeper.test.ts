/** The keeper on workerd, in what only this host does. keeper-hosts.test.ts has the contract. */

import { readFile } from 'node:fs/promises';
import { fileURLToPath } from 'node:url';
import { expect, onTestFinished, test, vi } from 'vitest';
import { Workerd, type WorkerdOptions } from '../../e2e/support/workerd.ts';
import { ann } from '../../signaling-server/pair.fixture.ts';
import { createSecret, openCollection, openSync, revokeInvitation, roomSpace } from '../../src/index.ts';
import worker, { createWorker } from '../../src/keeper/cloudflare/index.ts';
import { labelOf, successorOf } from '../../src/room/revocation/successor.ts';
import { joinOf, TestClient } from '../../src/server/test-client.ts';
import { keepKeys, openTab, valuesIn } from './kept-tabs.fixture.ts';
import { expectHookForEachRoom } from './room-hook.contract.ts';

async function run(options: WorkerdOptions = {}): Promise<Workerd> {
  const workerd = await Workerd.start({ hasKeeper: true, ...options });
  onTestFinished(() => workerd.close());
  return workerd;
}

const patience = { timeout: 90_000, interval: 250 };
const newRoom = () => ({ room: '~kitchen', secret: createSecret() });

async function hibernate(workerd: Workerd): Promise<void> {
  await expect.poll(async () => (await workerd.usage()).timers, patience).toBe(0);
  await workerd.hibernate();
  await expect.poll(() => workerd.isAwake(), patience).toBe(false);
}

test('[EDGE-7] two rooms of one label have an object each, and a room keeps its object when it is revoked', async () => {
  const workerd = await run();
  const one = newRoom();
  await keepKeys(workerd, one, ['before']);
  await keepKeys(workerd, { ...one, secret: await successorOf(one) }, ['neighbour']);
  {
    await using tab = await openTab(workerd, one);
    await revokeInvitation(tab);
    await tab.put('after', 'after');
    await tab.keep();
  }
  await hibernate(workerd);
  const texts = await Promise.all((await workerd.files()).map((path) => readFile(path, 'latin1')));
  const values = texts.map((text) =>
    ['before', 'after', 'neighbour'].filter((value) => text.includes(`"${value}"`)).join(),
  );
  expect(values.filter(Boolean).sort()).toEqual(['before,after', 'neighbour']);
});

test('[EDGE-7] the object of another label does not keep a room', async () => {
  const client = await TestClient.join((await run()).url, 'kitchen', ann);
  await client.hear();
  client.say({ type: 'keep', id: 1, app: '', room: 'kitchen' });
  expect(await client.hear()).toMatchObject({ refusal: 'other-room' });
});

test('[EDGE-7] a quiet room hibernates under an open tab, whose next edit needs no new socket', async () => {
  const [workerd, place] = [await run(), newRoom()];
  await using tab = await openTab(workerd, place, { keep: true });
  const list = await openCollection(tab, 'todo/');
  await list.set('tea', {});
  await tab.keep();
  await hibernate(workerd);
  const before = await workerd.usage();
  await list.set('rum', {});
  await openSync(tab).whenSynced();
  const after = await workerd.usage();
  expect(after.workerRequests).toBe(before.workerRequests);
  expect(after.rowsWritten).toBeGreaterThan(before.rowsWritten);
});

test('[RETRY-5] a room hibernates while the written rows are used up, and the next edit afterwards saves all', async () => {
  const workerd = await run();
  await using tab = await openTab(workerd, newRoom(), { keep: true });
  const sync = openSync(tab);
  await tab.keep();
  await workerd.useUp('rows written');
  expect((await tab.put('tea', 'tea')).kept).not.toBe(true);
  await hibernate(workerd);
  expect(sync.snapshot()).toMatchObject({ keeper: 'refused', unsynced: 1 });
  await expect(tab.keep()).rejects.toMatchObject({ reason: 'failed' });
  await hibernate(workerd);
  await workerd.useUp('');
  await tab.put('rum', 'rum');
  await expect.poll(() => sync.snapshot(), patience).toMatchObject({ keeper: 'connected', saved: 'server' });
});

test('a room counts as used until its last tab has left, also if that wakes no node', async () => {
  const workerd = await run({ variables: { TABRING_KEEPER_UNUSED_DAYS: 1 } });
  await using tab = await openTab(workerd, newRoom());
  await tab.keep();
  await hibernate(workerd);
  const leftAt = Date.now();
  await tab.close();
  const usedAt = async () => Math.max(...((await workerd.stored()).match(/(?<="usedAt":)\d+/g) ?? []).map(Number));
  await expect.poll(usedAt, { interval: 250 }).toBeGreaterThanOrEqual(leftAt);
});

test.each(['abort', 'restart'] as const)('[EDGE-8] no confirmed write is lost among writes: %s', async (end) => {
  const [workerd, place] = [await run(), newRoom()];
  const confirmed: string[] = [];
  for (const round of [1, 7, 20]) {
    await using tab = await openTab(workerd, place);
    await tab.keep();
    const goal = confirmed.length + round;
    const write = async (writer: number): Promise<void> => {
      for (let at = 0; at < 1000 && !tab.closed.aborted; at++) {
        const key = `${round} ${writer} ${at}`;
        if ((await tab.put(key, key)).kept) confirmed.push(key);
      }
    };
    const writing = Promise.allSettled([1, 2, 3].map(write));
    await vi.waitUntil(() => confirmed.length >= goal, { ...patience, interval: 1 });
    // The tab closes too, so it cannot bring back what the keeper has lost.
    await Promise.all([workerd[end](), tab.close(), writing]);
  }
  expect(await valuesIn(workerd, place)).toEqual(expect.arrayContaining(confirmed));
});

test('[EDGE-8] a new room and its revocation are whole, though each call between objects loses its first answer', async () => {
  const workerd = await run({ losesAnswers: true, variables: { TABRING_KEEPER_ROOMS: 1 } });
  const place = newRoom();
  await using tab = await openTab(workerd, place);
  await tab.put('tea', 'tea');
  await vi.waitFor(() => tab.keep(), patience);
  const secret = await revokeInvitation(tab);
  await tab.close();
  expect(workerd.log).toContain('the answer is lost');
  await workerd.deploy({ hasKeeper: true });
  expect(await valuesIn(workerd, { ...place, secret })).toEqual(['tea']);
  expect(await valuesIn(workerd, place)).toEqual([]);
});

test('[EDGE-6] a Worker gets a keeper by a deployment, under an open tab', async () => {
  const [workerd, place] = [await run({ hasKeeper: false }), newRoom()];
  await using tab = await openTab(workerd, place, { keep: true });
  await tab.put('tea', 'tea');
  await workerd.deploy({ hasKeeper: true });
  await expect.poll(() => openSync(tab).snapshot().saved, patience).toBe('server');
  await tab.close();
  expect(await valuesIn(workerd, place)).toEqual(['tea']);
});

test('the hook gives rooms their owners and quotas, and an account can be ended', async () => {
  const workerd = await run();
  await keepKeys(workerd, { room: 'kitchen' }, ['darjeeling']);
  await workerd.deploy({
    hasKeeper: true,
    main: fileURLToPath(new URL('worker-with-hook.fixture.ts', import.meta.url)),
  });
  const ask = async (name: string, init?: RequestInit) => (await fetch(`${workerd.url}/${name}`, init)).json();
  const setQuota = (user: string, quota: object | null) => ask(user, { method: 'PUT', body: JSON.stringify(quota) });
  const as = (user: string) => ({ url: `${workerd.url}/?user=${user}` });
  await setQuota('ada', { rooms: 1, roomBytes: 100_000 });
  await setQuota('ben', { roomBytes: 9_000_000 });

  await using ada = await openTab(as('ada'), { room: 'kitchen' }, { keep: true });
  await ada.keep();
  await expect(keepKeys(as('ada'), { room: 'garden' }, [])).rejects.toThrow('account');
  await keepKeys(as('ben'), { room: 'kitchen' }, []);
  await keepKeys(as('ben'), { room: 'garden' }, []);
  expect(await roomSpace(ada)).toMatchObject({ limitBytes: 100_000 });
  await setQuota('ada', { rooms: 1, roomBytes: 1_000_000 });
  await expect.poll(() => roomSpace(ada), patience).toMatchObject({ limitBytes: 1_000_000 });
  await ada.keep();

  const rooms = await setQuota('ada', null);
  const figures = { invitationId: expect.any(String), bytes: expect.any(Number), usedAt: expect.any(Number) };
  expect(rooms).toEqual([{ ...figures, id: expect.any(String), app: '', room: 'kitchen', owner: 'ada' }]);
  expect(await ada.put('late', 'late')).not.toMatchObject({ kept: true });
  await expect(TestClient.open(as('ada').url)).rejects.toThrow('403');
  const probe = await fetch(`${as('ada').url}&room=abc`, { method: 'HEAD', headers: { Origin: 'tauri://localhost' } });
  expect([probe.status, probe.headers.get('Access-Control-Allow-Origin')]).toEqual([403, 'tauri://localhost']);
  expect(await ask(rooms[0].id, { method: 'DELETE' })).toBe(true);
  expect([await ask('ada'), await ask('ben')]).toMatchObject([[], [{ room: 'garden' }]]);
  expect((await workerd.stored()).includes('darjeeling')).toBe(false);

  // A device that is still admitted does not bring the deleted room back.
  await using ben = await openTab(as('ben'), { room: 'garden' }, { keep: true });
  await ben.put('tea', 'assam');
  await openSync(ben).whenSynced();
  expect(await ask((await ask('ben'))[0].id, { method: 'DELETE' })).toBe(true);
  await expect.poll(() => openSync(ben).snapshot(), patience).toMatchObject({ keeper: 'refused', saved: 'device' });
  await expect(ben.keep()).rejects.toThrow('was deleted');
  expect(await ask('ben')).toEqual([]);
  await setQuota('ada', { rooms: 1 });
  await keepKeys(as('ada'), { room: 'attic' }, []);
});

test('the hook decides for each room who enters and who owns it', async () => {
  const { url } = await run({ main: fileURLToPath(new URL('worker-with-hook.fixture.ts', import.meta.url)) });
  await expectHookForEachRoom(url, '/', async (owner) => (await fetch(`${url}/${owner}`)).json());
}, 120_000);

test('a client cannot name its own account', async () => {
  const { url } = await run();
  const forged = JSON.stringify({ account: { owner: 'eve', quota: { roomBytes: 1e9 } } });
  const client = await TestClient.open(`${url}/?room=${labelOf('kitchen')}`, { Origin: url, 'Tabring-Caller': forged });
  client.say(joinOf({ room: 'kitchen', id: ann, instance: 'one' }));
  await client.hear();
  client.say({ type: 'keep', id: 1, app: '', room: 'kitchen' });
  expect([await client.hear(), await client.hear()]).toMatchObject([
    { type: 'joined' },
    { space: { limitBytes: 50_000_000 } },
  ]);
});

test('[EDGE-6] /healthz names a missing binding, and createWorker a wrong option', async () => {
  const SIGNALING = { idFromName: vi.fn(), get: vi.fn() };
  const response = await worker.fetch(new Request('https://shop.example/healthz'), { SIGNALING });
  expect([response.status, await response.text()]).toEqual([500, expect.stringContaining('KEEPER is not bound')]);
  for (const options of [{ admitt: vi.fn() }, { admit: true }, () => false])
    expect(() => createWorker(Object(options))).toThrow(TypeError);
});
