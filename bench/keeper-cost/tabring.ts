/** `tabring serve --keep` with sealed rooms. One phone fills a room; the others are copies of its two files, under other secrets. */
import { copyFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { KeeperFolder } from '../../src/keeper/node/folder.ts';
import { newRoomId } from '../../src/keeper/record.ts';
import { openSqlite } from '../../src/node/sqlite/sqlite.ts';
import { type Served, Tabring } from '../../tests/servers/keeper.fixture.ts';
import { itemAt, type Server, until, upTo } from './contender.ts';

/** All phones have one address here. */
const environment = { TABRING_CONNECTIONS_PER_ADDRESS: '100000', TABRING_JOINS_PER_SECOND: '100000' };

/** The server and the phones run the code of `checkout`. */
export async function tabring(checkout: string, folder: string, rooms: number, items: number): Promise<Server> {
  const load = (path: string) => import(resolve(checkout, path));
  const { buildCli }: typeof import('../../scripts/build-cli.mjs') = await load('scripts/build-cli.mjs');
  const { createInvitation, keeperSecretOf, openCollection, openSync }: typeof import('../../src/index.ts') =
    await load('src/index.ts');
  const { withNextEpoch }: typeof import('../../src/room/secret/sealed-secret.ts') = await load(
    'src/room/secret/sealed-secret.ts',
  );
  const { openNode }: typeof import('../../src/node/open-node.ts') = await load('src/node/open-node.ts');
  const { SqliteStorage }: typeof import('../../src/node/sqlite/sqlite-storage.ts') = await load(
    'src/node/sqlite/sqlite-storage.ts',
  );
  // In this folder, the command finds its dependencies.
  const built = resolve(checkout, 'node_modules/.cache/tabring-cli-cost');
  buildCli(built);
  const kept = new KeeperFolder(join(folder, 'kept'));
  const serve = () => new Tabring(join(built, 'main.js')).serve(['--keep', kept.path], environment);
  const invitation = createInvitation('list');
  const secrets = upTo(rooms).map(() => withNextEpoch(invitation.secret ?? ''));
  const fileOf = (room: number): string => join(folder, `phone-${room}.sqlite`);

  async function open({ url }: Served, room: number) {
    const storage = new SqliteStorage(fileOf(room), openSqlite);
    const options = { storage, token: () => storage.token, signaling: url, keep: 'auto' } as const;
    const store = await openNode(`${url}/#/r/${invitation.room}?s=${secrets[room]}`, options);
    return { store, sync: openSync(store), list: await openCollection(store, 'list/') };
  }

  {
    await using first = await serve();
    const { store, sync, list } = await open(first, 0);
    for (const left = upTo(items); left.length > 0;) {
      await Promise.all(left.splice(0, 500).map((at) => list.set(`item-${at}`, itemAt(at))));
      await until(() => sync.snapshot().saved === 'server');
    }
    await store.close();
    await first.stop('SIGTERM');
  }
  const [[filled, record] = []] = kept.records();
  if (filled === undefined || record === undefined) throw new Error('the first room was not kept');
  for (const [room, secret] of [...secrets.entries()].slice(1)) {
    const id = newRoomId();
    copyFileSync(fileOf(0), fileOf(room));
    copyFileSync(kept.databasePath(filled), kept.databasePath(id));
    kept.save(id, { ...record, secret: keeperSecretOf(secret) });
  }

  const firstFile = join(folder, 'first.sqlite');
  copyFileSync(fileOf(0), firstFile);

  const server = await serve();
  return {
    ...server,
    openRooms: () => server.metric('tabring_kept_rooms_open'),
    async enter(room, isBehind) {
      if (isBehind) copyFileSync(firstFile, fileOf(room));
      const { store, sync, list } = await open(server, room);
      await until(() => sync.snapshot().freshness === 'current' && list.snapshot().items.size === items);
      return {
        edit: () => list.patch('item-0', { at: Date.now() }).then(() => sync.whenSynced()),
        close: () => store.close(),
      };
    },
  };
}
