/** Checks on any host how much a keeper learns of a sealed room, and how much a revoked invitation can read with the keeper's help. */
import { mkdtemp, readdir, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from 'vitest';
import { WebSocket } from 'ws';
import { Doc } from 'yjs';
import { openFiles } from '../../src/files/index.ts';
import {
  createSealedSecret,
  createSecret,
  fetchDay,
  holdPrefix,
  keeperSecretOf,
  listDays,
  openCollection,
  openPresence,
  openRoomName,
  openSync,
  restoreRoom,
  revokeInvitation,
  type Store,
} from '../../src/index.ts';
import { recoveredWith } from '../../src/room/secret/later-secret.ts';
import { CipherState } from '../../src/room/secret/noise.ts';
import { partsOf } from '../../src/room/secret/sealed-secret.ts';
import { TabringProvider } from '../../src/yjs/index.ts';
import type { KeeperHost } from './keeper.contract.ts';
import { keepKeys, openTab, valuesIn } from './kept-tabs.fixture.ts';

export interface WatchedHost extends KeeperHost {
  /** All that the host has printed. */
  readonly log: string;
  /** Runs `tabring backup`, and resolves with its output. */
  backUp(folder: string): Promise<string>;
}

const names = ['patients', 'bob@clinic.example', 'Divorce lawyer', 'safe-combination', 'holiday-plans'] as const;
const values = [
  'a private note',
  'dear diary',
  'x-ray.jpg',
  'the bytes of a photo',
  'The Millers',
  'left, then right',
] as const;
const presence = 'Ada Lovelace';

const roomWith = (secret: string) => ({ room: '~kitchen', secret });
const kept = (tab: Store<unknown>) =>
  expect.poll(() => openSync(tab).snapshot()).toMatchObject({ saved: 'server', saving: false });

/** Returns a function that gives all that this process has sent to servers, and the plaintext of its socket links. */
function recordTraffic(): () => string {
  const { encrypt } = CipherState.prototype;
  const frames: Buffer[] = [];
  // A link reuses the buffer of a frame.
  vi.spyOn(CipherState.prototype, 'encrypt').mockImplementation(function (this: CipherState, plaintext, associated) {
    frames.push(Buffer.from(plaintext));
    return encrypt.call(this, plaintext, associated);
  });
  const send = vi.spyOn(WebSocket.prototype, 'send');
  onTestFinished(() => void vi.restoreAllMocks());
  return () => [Buffer.concat(frames).toString('latin1'), ...send.mock.calls.map(([text]) => text)].join('\n');
}

export async function filesIn(folder: string): Promise<string> {
  // A name may be that of a folder, or of a file that has just gone.
  const read = (name: string) => readFile(join(folder, name), 'latin1').catch(() => '');
  return (await Promise.all((await readdir(folder, { recursive: true })).map(read))).join('');
}

export function sealedContract(start: (variables: Record<string, string>) => Promise<WatchedHost>): void {
  let host: WatchedHost;
  beforeAll(async () => {
    host = await start({ TABRING_KEEPER_DAYS: '14' });
  });
  afterAll(() => host.close());

  /** A household uses all kinds of data, through two revocations. Returns its secrets, and a search of all that the host has got or written. */
  async function liveIn(secret: string) {
    const traffic = recordTraffic();
    const [list, id, document, key, held] = names;
    const [note, text, fileName, photo, roomName, value] = values;
    await using tab = await openTab(host, roomWith(secret), { keep: true });
    await tab.keep();
    const secrets = [secret, await revokeInvitation(tab)];
    openPresence(tab).set({ name: presence });
    await openRoomName(tab).set(roomName);
    await holdPrefix(tab, `${held}/${held}`);
    const file = await openFiles(tab).put(new File([photo], fileName));
    await (await openCollection(tab, `${list}/`)).set(id, { note, file });
    const provider = new TabringProvider(tab, document, new Doc());
    provider.doc.getText().insert(0, text);
    await tab.put(key, value);
    await provider.destroy();
    await tab.keep();
    secrets.push(await revokeInvitation(tab));
    await tab.delete(key);
    await tab.keep();
    await using other = await openTab(host, roomWith(secrets.at(-1) ?? ''));
    openPresence(other);
    await expect.poll(() => [...openPresence(other).snapshot().values()]).toContainEqual({ name: presence });
    expect(await Array.fromAsync(other.keys({ prefix: list }))).toEqual([`${list}/${id}`]);
    await other.inspect(`${list}/${id}`);

    const folder = await mkdtemp(join(tmpdir(), 'tabring-backup-'));
    onTestFinished(() => rm(folder, { recursive: true }));
    const output = await host.backUp(folder);
    expect(output).toMatch(/exit 0$/);
    const seen = {
      folder: await host.stored(),
      backup: await filesIn(folder),
      log: host.log + output,
      traffic: traffic(),
    };
    const placesOf = (text: string) =>
      Object.entries(seen).flatMap(([place, all]) => (all.includes(text) ? place : []));
    return { secrets, placesOf };
  }

  test("[SEAL-2] [SEAL-3] [SEAL-6] the keeper's folder, backup, log and traffic have no name, value or key of a sealed room", async () => {
    const { secrets, placesOf } = await liveIn(createSealedSecret());
    const keys = secrets.flatMap((secret) => [partsOf(secret)?.root ?? '', partsOf(secret)?.dataKey || []].flat());
    const texts = [...names, ...values, presence, 'tabring.room/name', ...keys];
    expect(texts.filter((text) => placesOf(text).length > 0)).toEqual([]);
  });

  test('[SEAL-6] the same search finds those of a room that is not sealed', async () => {
    const { placesOf } = await liveIn(createSecret());
    for (const text of [...names.slice(0, -1), ...values.slice(0, -1)])
      expect(placesOf(text), text).toEqual(['folder', 'backup', 'traffic']);
    for (const text of [...names, ...values, presence]) expect(placesOf(text), text).toContain('traffic');
  });

  test.each([
    ['hides its names', createSealedSecret()],
    ['has plain names', createSealedSecret().replace('sealed.A', 'sealed.')],
  ])(
    "[SEAL-8] [SEAL-9] in a room that %s, a revoked invitation and the keeper's secret read no later value",
    async (_, first) => {
      await keepKeys(host, roomWith(first), ['0']);
      const secrets = [first];
      for (const key of ['1', '2', '3']) {
        await using tab = await openTab(host, roomWith(secrets.at(-1) ?? ''));
        secrets.push(await revokeInvitation(tab));
        await tab.put(key, key);
        await tab.keep();
      }
      const [, , revoked = '', newest = ''] = secrets;
      await host.restart();
      {
        await using tab = await openTab(host, roomWith(recoveredWith(revoked, keeperSecretOf(newest)) ?? ''));
        const outcomes = await Array.fromAsync(tab.getMany(['0', '1', '2', '3']));
        expect(outcomes.flatMap(({ key, status }) => (status === 'rejected' ? key : []))).toEqual(['3']);
        await tab.delete('3');
        await tab.keep();
      }
      expect(await valuesIn(host, roomWith(newest))).toEqual(['0', '1', '2', '3']);
    },
  );

  test('[SEAL-8] a new device restores a snapshot whose values have an earlier data key', async () => {
    await using tab = await openTab(host, roomWith(createSealedSecret()));
    await revokeInvitation(tab);
    const list = await openCollection(tab, 'todo/');
    await list.set('tea', { title: 'tea' });
    await tab.keep();
    const secret = await revokeInvitation(tab);
    await list.delete('tea');
    await tab.keep();
    await tab.close();
    await using other = await openTab(host, roomWith(secret));
    const [snapshot] = await listDays(other);
    await restoreRoom(other, await fetchDay(other, snapshot ?? expect.unreachable()));
    const restored = await openCollection(other, 'todo/');
    await expect.poll(() => restored.get('tea')).toEqual({ title: 'tea' });
  });

  test.each([
    ['hides its names is kept', createSealedSecret(), {}, ['tea']],
    ['hides its names is not kept with keep: false', createSealedSecret(), { keep: false }, []],
    ['has plain names is not kept', createSealedSecret().replace('sealed.A', 'sealed.'), {}, []],
  ])('a room that %s', async (_, secret, options, expected) => {
    await using tab = await openTab(host, roomWith(secret), options);
    await tab.put('tea', 'tea');
    if (expected.length > 0) await kept(tab);
    else await expect(openSync(tab).whenSynced({ signal: AbortSignal.timeout(1500) })).rejects.toThrow();
    await tab.close();
    expect(await valuesIn(host, roomWith(secret))).toEqual(expected);
  });
}
