/** The contract of a keeper, as tabs see it on any host ([EDGE-6]). */

import { createHmac, randomBytes } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from 'vitest';
import { Doc } from 'yjs';
import { checkKeeper } from '../../cli/check/keeper.ts';
import { openFiles } from '../../src/files/index.ts';
import {
  createSealedSecret,
  createSecret,
  fetchDay,
  listDays,
  openCollection,
  openSync,
  restoreRoom,
  revokeInvitation,
  roomSpace,
} from '../../src/index.ts';
import { withLabel } from '../../src/node/signaling/probe-server.ts';
import { RevokingTransport } from '../../src/room/revocation/revoking-transport.ts';
import { successorOf } from '../../src/room/revocation/successor.ts';
import { TabringProvider } from '../../src/yjs/index.ts';
import { keepKeys, openTab, type Place, repeatRevocation, valuesIn } from './kept-tabs.fixture.ts';

export interface KeeperHost {
  readonly url: string;
  /** Kills the host, and starts it with the same address and storage. */
  restart(): Promise<void>;
  /** All bytes of its storage, as text. */
  stored(): Promise<string>;
  close(): Promise<void>;
}

const newRoom = (secret = createSecret()) => ({ room: '~kitchen', secret });

export function keeperContract(start: (variables: Record<string, string>) => Promise<KeeperHost>): void {
  let host: KeeperHost;
  beforeAll(async () => {
    host = await start({ TABRING_KEEPER_DAYS: '14' });
  });
  afterAll(() => host.close());

  async function startOwn(variables: Record<string, string>): Promise<KeeperHost> {
    const own = await start(variables);
    onTestFinished(() => own.close());
    return own;
  }

  test('[KEEP-4] a sealed room keeps its items, files and text through a kill, and the host cannot read them', async () => {
    const place = newRoom(createSealedSecret());
    const photo = randomBytes(600_000);
    await using first = await openTab(host, place, { keep: true });
    const file = await openFiles(first).put(new File([photo], 'photo.jpg'));
    await (await openCollection(first, 'todo/')).set('tea', { title: 'darjeeling' });
    const written = new Doc();
    const writer = new TabringProvider(first, 'notes', written);
    written.getText().insert(0, 'dear diary');
    await first.keep();
    await openSync(first).whenSynced();
    await writer.destroy();
    await first.close();
    await host.restart();
    const stored = await host.stored();
    expect(['todo/tea', 'darjeeling', 'dear diary', place.secret].filter((text) => stored.includes(text))).toEqual([]);

    await using second = await openTab(host, place);
    const list = await openCollection(second, 'todo/');
    await expect.poll(() => list.snapshot().items.get('tea')).toEqual({ title: 'darjeeling' });
    expect(photo.equals(Buffer.from(await (await openFiles(second).get(file)).arrayBuffer()))).toBe(true);
    const read = new Doc();
    const reader = new TabringProvider(second, 'notes', read);
    await expect.poll(() => read.getText().toString()).toBe('dear diary');
    await reader.destroy();
  });

  test("[KEEP-4] a room keeps its ring's settings, the largest and the empty value, and unusual keys", async () => {
    const place = { room: 'without a secret' };
    const sizes = { ['k'.repeat(1024)]: 1_048_576, '\ufeff\u0000é': 1, empty: 0 };
    {
      await using tab = await openTab(host, place);
      await tab.configure({ n: 5 });
      for (const [key, size] of Object.entries(sizes)) await tab.bytes.put(key, randomBytes(size));
      await tab.keep();
    }
    await host.restart();
    await using tab = await openTab(host, place);
    for (const [key, size] of Object.entries(sizes))
      expect((await tab.bytes.get(key)).values.map(({ length }) => length)).toEqual([size]);
    expect(tab.view().ring.config.n).toBe(5);
  });

  test('[KEEP-4] [KEEP-6] a token keeps one room, and rooms are limited in size and number', async () => {
    const key = 'the secret of the backend';
    const limited = await startOwn({
      TABRING_KEEPER_ROOMS: '2',
      TABRING_KEEPER_ROOM_BYTES: '100000',
      TABRING_KEEPER_SECRET: key,
    });
    const tokenFor = (room: string): string =>
      `9999999999.${createHmac('sha256', key).update(`9999999999\n\n${room}`).digest('hex')}`;
    const keep = (place: Place, token?: string) => keepKeys(limited, place, ['tea'], token);
    const kitchen = newRoom();
    await expect(keep(kitchen)).rejects.toMatchObject({ name: 'KeepError', reason: 'token' });
    await expect(keep(kitchen, tokenFor('garden'))).rejects.toMatchObject({ reason: 'token' });
    await keep(kitchen, tokenFor(kitchen.room));
    await keep(kitchen);
    await expect(keep(newRoom(), tokenFor(kitchen.room))).rejects.toThrow('was used for another room');

    await using large = await openTab(limited, { room: 'large' });
    await large.put('film', 'x'.repeat(200_000));
    await expect(large.keep({ token: tokenFor('large') })).rejects.toMatchObject({ reason: 'too-large' });
    await large.delete('film');
    await large.keep();
    expect(await roomSpace(large)).toMatchObject({ limitBytes: 100_000 });
    await expect(keep({ room: 'third' }, tokenFor('third'))).rejects.toMatchObject({ reason: 'full' });
  });

  test('[KEEP-4] an address gets few new rooms in an hour, and an unused room is forgotten', async () => {
    const limited = await startOwn({ TABRING_KEEPER_ROOMS_PER_HOUR: '1', TABRING_KEEPER_UNUSED_DAYS: '0.00001' });
    await keepKeys(limited, { room: 'kitchen' }, ['darjeeling']);
    await expect(keepKeys(limited, { room: 'garden' }, [])).rejects.toMatchObject({ reason: 'rate' });
    await expect.poll(async () => (await limited.stored()).includes('darjeeling'), { interval: 250 }).toBe(false);
    expect(await valuesIn(limited, { room: 'kitchen' })).toEqual([]);
  });

  test('[SEC-21] one of two revocations wins, the other device is shut out, and a kill does not undo that', async () => {
    const old = newRoom(createSealedSecret());
    await keepKeys(host, old, ['tea']);
    await using one = await openTab(host, old);
    await using other = await openTab(host, old);
    const outcomes = await Promise.allSettled([one, other].map(revokeInvitation));
    const secrets = outcomes.flatMap((outcome) => (outcome.status === 'fulfilled' ? outcome.value : []));
    expect(secrets).toHaveLength(1);
    const [winner, loser] = outcomes[0]?.status === 'fulfilled' ? [one, other] : [other, one];
    await loser.put('poison', 'poison');
    await winner.put('rum', 'rum');
    await winner.keep();
    await Promise.all([one.close(), other.close()]);
    await host.restart();
    expect(await valuesIn(host, newRoom(secrets.join()))).toEqual(['rum', 'tea']);
    expect(await valuesIn(host, old)).toEqual([]);
    await expect(keepKeys(host, old, [])).rejects.toThrow('was replaced');
  });

  test('[KEEP-9] the keeper follows rotations, also to another label', async () => {
    const old = newRoom();
    await keepKeys(host, old, ['tea']);
    await using tab = await openTab(host, old);
    vi.spyOn(RevokingTransport.prototype, 'successor').mockResolvedValueOnce(createSecret());
    await tab.rotate();
    const secret = await tab.rotate();
    await tab.close();
    expect(await valuesIn(host, newRoom(secret))).toEqual(['tea']);
    expect(await valuesIn(host, old)).toEqual([]);
  });

  test.each([
    ['the same', successorOf],
    ['another', createSecret],
  ])(
    '[SEC-26] after a missed revocation to %s label, a room that was kept twice is one, without the late writes',
    async (_, draw) => {
      const old = newRoom();
      const next = newRoom(await draw(old));
      await keepKeys(host, old, ['early']);
      const revokedAt = Date.now();
      // The keeper gets the revocation's age, so the delay of that message moves its time.
      await sleep(1500);
      await keepKeys(host, next, ['new']);
      await keepKeys(host, old, ['poison']);
      expect(await repeatRevocation(host, old, next.secret, revokedAt)).toBe('taken');
      expect(await valuesIn(host, next)).toEqual(['early', 'new']);
      expect(await valuesIn(host, old)).toEqual([]);
      expect((await host.stored()).includes('"poison"')).toBe(true);
    },
  );

  test('a snapshot brings a deleted item back', async () => {
    await using tab = await openTab(host, newRoom(createSealedSecret()), { keep: true });
    const list = await openCollection(tab, 'todo/');
    await list.set('tea', { title: 'tea' });
    await tab.keep();
    await list.delete('tea');
    await tab.keep();
    const snapshots = await listDays(tab);
    expect(snapshots).toHaveLength(1);
    for (const snapshot of snapshots) await restoreRoom(tab, await fetchDay(tab, snapshot));
    await expect.poll(() => list.snapshot().items.get('tea')).toEqual({ title: 'tea' });
  });

  test('tabring check links to the keeper', async () => {
    const server = withLabel(new URL(host.url.replace('http', 'ws')));
    expect(await checkKeeper(server, new URL(host.url))).toMatchObject({ verdict: 'ok' });
  });
}
