/** Hocuspocus with its SQLite extension and its defaults. npm installs it into the benchmark's folder, since nothing else needs it. */
import { execFileSync, fork } from 'node:child_process';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type * as Yjs from 'yjs';
import { type Contender, inEachRoom, itemAt, until, upTo } from './contender.ts';

const version = '4.7.0';

const files = {
  'package.json': JSON.stringify({
    dependencies: {
      '@hocuspocus/server': version,
      '@hocuspocus/provider': version,
      '@hocuspocus/extension-sqlite': version,
      yjs: '13',
    },
    // This version needs no compiler.
    overrides: { 'better-sqlite3': '13.2.0' },
  }),
  'client.mjs': `
    export * as Y from 'yjs';
    export { HocuspocusProvider as Provider } from '@hocuspocus/provider';`,
  'server.mjs': `
    import { SQLite } from '@hocuspocus/extension-sqlite';
    import { Server } from '@hocuspocus/server';
    const { hocuspocus, httpServer } = new Server({ quiet: true, extensions: [new SQLite({ database: 'rooms.sqlite' })] });
    process.on('message', () => process.send(hocuspocus.getDocumentsCount()));
    process.on('disconnect', () => process.exit());
    httpServer.listen(0, '127.0.0.1', () => process.send(httpServer.address().port));`,
};

interface Client {
  readonly Y: typeof Yjs;
  readonly Provider: new (options: object) => { synced: boolean; hasUnsyncedChanges: boolean; destroy(): void };
}

async function serve(folder: string) {
  const child = fork('server.mjs', { cwd: folder, execArgv: [] });
  const answer = async (): Promise<number> => (await once(child, 'message'))[0];
  return {
    url: `ws://127.0.0.1:${await answer()}`,
    pid: child.pid ?? 0,
    openRooms() {
      child.send('count');
      return answer();
    },
    async [Symbol.asyncDispose]() {
      child.disconnect();
      await once(child, 'exit');
    },
  };
}

export const hocuspocus: Contender = async (folder, rooms, items) => {
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
  execFileSync('npm', ['install', '--ignore-scripts', '--prefer-offline', '--no-audit', '--no-fund'], { cwd: folder });
  const { Y, Provider }: Client = await import(pathToFileURL(join(folder, 'client.mjs')).href);
  const stored = new Map<number, Uint8Array>();

  async function open(url: string, room: number, known = stored.get(room)) {
    const document = new Y.Doc();
    const list = document.getMap<Yjs.Map<unknown>>('list');
    if (known) Y.applyUpdate(document, known);
    else for (const at of upTo(items)) list.set(`item-${at}`, new Y.Map(Object.entries(itemAt(at))));
    const provider = new Provider({ url, name: `room-${room}`, document });
    const confirmed = () => until(() => provider.synced && !provider.hasUnsyncedChanges);
    await confirmed();
    return {
      edit() {
        list.get('item-0')?.set('at', Date.now());
        return confirmed();
      },
      async close() {
        stored.set(room, Y.encodeStateAsUpdate(document));
        provider.destroy();
        document.destroy();
      },
    };
  }

  {
    await using first = await serve(folder);
    await inEachRoom(rooms, async (room) => (await open(first.url, room)).close());
    await until(async () => (await first.openRooms()) === 0);
  }
  const filled = new Map(stored);
  const server = await serve(folder);
  return { ...server, enter: (room, isBehind) => open(server.url, room, (isBehind ? filled : stored).get(room)) };
};
