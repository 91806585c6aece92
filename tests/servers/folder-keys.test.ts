/** The data keys in the folder of a script. Nodes in this process stand for tabs. */
import { mkdtemp, readdir, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, beforeEach, expect, test, vi } from 'vitest';
import { type RunningServer, startServer } from '../../signaling-server/server.ts';
import { createSealedSecret, DecodeError, json, revokeInvitation } from '../../src/index.ts';
import { fileOf, keepRoom } from '../../src/node/kept/keep-room.ts';
import { SealedNotes } from '../../src/node/kept/sealed-notes.ts';
import { openSqlite } from '../../src/node/sqlite/sqlite.ts';
import { SqliteStorage } from '../../src/node/sqlite/sqlite-storage.ts';
import { admissionOf, partsOf, withNewDataKey, withNextEpoch } from '../../src/room/secret/sealed-secret.ts';

vi.setConfig({ testTimeout: 120_000 });

let server: RunningServer;
let folder: string;

beforeAll(async () => {
  server = await startServer({});
});
afterAll(() => server.close());
beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), 'tabring-'));
});
afterEach(() => rm(folder, { recursive: true, force: true }));

const linkWith = (secret: string): string => `${server.url}/#/r/~kitchen?s=${secret}`;
const dataKeyOf = (secret: string): string => partsOf(secret)?.dataKey ?? '';
const open = (secret: string, onSecret = (_: string): void => undefined) =>
  keepRoom<unknown>(linkWith(secret), { folder, filesInUse: [], codec: json(), onSecret });

async function expectNoKeyOf(...secrets: readonly string[]): Promise<void> {
  const files = await Promise.all((await readdir(folder)).map((name) => readFile(join(folder, name), 'latin1')));
  expect(secrets.filter((secret) => files.join().includes(dataKeyOf(secret)))).toEqual([]);
}

async function withNotes<T>(secret: string, use: (notes: SealedNotes) => T): Promise<T> {
  const storage = new SqliteStorage(fileOf(linkWith(secret), { folder }), openSqlite);
  try {
    return use(new SealedNotes(storage, { room: '~kitchen', secret }));
  } finally {
    await storage.close();
  }
}

test('[SEAL-11] a folder has no data key in clear, and its link still follows a rotation', async () => {
  const secret = withNewDataKey(withNextEpoch(createSealedSecret()));
  const first = await open(secret);
  const rotated = await first.store.rotate();
  await first.store.close();
  await expectNoKeyOf(secret);
  const onSecret = vi.fn();
  await using _ = await open(secret, onSecret);
  expect(onSecret.mock.calls).toEqual([[rotated]]);
});

test('[SEAL-11] a script that has revoked its link reads all values with it, until it has opened the new one', async () => {
  const old = withNewDataKey(withNextEpoch(createSealedSecret()));
  const first = await open(old);
  await first.store.put('earlier', 'tea');
  const fresh = await revokeInvitation(first.store);
  await first.store.put('later', 'milk');
  await first.store.close();
  await expectNoKeyOf(old, fresh);
  const read = async (secret: string, key: string) => {
    await using node = await open(secret);
    return (await node.store.get(key)).values;
  };
  expect([await read(old, 'later'), await read(fresh, 'later')]).toEqual([['milk'], ['milk']]);
  await expect(read(old, 'later')).rejects.toThrow(DecodeError);
  expect(await read(old, 'earlier')).toEqual(['tea']);
  // Neither a revoked link nor that of a keeper costs the file its keys.
  await (await open(admissionOf(fresh))).store.close();
  expect(await withNotes(fresh, ({ dataKeys }) => dataKeys)).toEqual([old, fresh].map(dataKeyOf));
});

test('[SEAL-11] an heir notes the data keys of the node that it takes over', async () => {
  const old = withNewDataKey(withNextEpoch(createSealedSecret()));
  const [rotated, ofBranch] = [withNextEpoch(old), dataKeyOf(withNewDataKey(old))];
  await (await open(old)).store.close();
  await withNotes(old, (notes) => notes.addKeys([ofBranch]));
  const heir = await open(rotated);
  expect(await Promise.all(heir.predecessors.map((each) => heir.takeOver(each)))).toEqual([true]);
  await heir.store.close();
  expect(await withNotes(rotated, ({ dataKeys }) => dataKeys)).toContain(ofBranch);
});
