/** What the phone does. Each work returns the rows of its table. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { Page } from '@playwright/test';
import { quantiles } from '../figures.ts';
import { bareChannel } from './bare-channel.ts';
import type { Connection } from './connection.ts';

export const stores = ['tabring', 'y-websocket'] as const;
type StoreName = (typeof stores)[number];

/** Opens a tab on a device. The default room is the kept one. */
export type OpenTab = (page: string, asked?: { room?: string; missed?: string }) => Promise<Page>;

export interface Scene {
  readonly connection: Connection;
  readonly phone: OpenTab;
  /** On the server's machine. */
  readonly laptop: OpenTab;
  /** Host and port of peer-server.ts. */
  readonly peers: string;
  readonly times: number;
  /** Runs `tabring keep` on the server's machine. */
  keep(room: string): Promise<void>;
}

type Figures = Record<string, number>;
type Rows = Record<string, Figures>;

const photoBytes = 3_000_000;
let edits = 0;

const edit = (page: Page, id = `edit ${edits++}`) => page.evaluate((id) => phoneList.add([id]), id);

/** The laptop adds an item and closes. The phone then opens the list, and adds one. */
export async function visit({ laptop, phone, connection }: Scene, store: StoreName): Promise<Figures> {
  const missed = `edit ${edits++}`;
  const other = await laptop(store);
  await edit(other, missed);
  await other.close();
  let times = {};
  const { kB } = await connection.measure(async () => {
    await using page = await phone(store, { missed });
    await page.waitForFunction((steps) => Object.keys(phoneList.times).length === steps, store === 'tabring' ? 4 : 3, {
      polling: 200,
    });
    await sleep(1500);
    times = await page.evaluate(() => phoneList.times);
  });
  return { ...times, kB };
}

async function visits(scene: Scene): Promise<Rows> {
  const runs: Record<StoreName, Figures[]> = { tabring: [], 'y-websocket': [] };
  for (let run = 0; run < scene.times; run++) for (const store of stores) runs[store].push(await visit(scene, store));
  const medians = (all: Figures[]): Figures =>
    Object.fromEntries(
      Object.keys(all[0] ?? {}).map((name) => [name, quantiles(all.flatMap((run) => run[name] ?? [])).p50]),
    );
  return Object.fromEntries(stores.map((store) => [store, medians(runs[store])]));
}

/** A tab whose edits reach another node. */
async function linkedTab(device: OpenTab, room = 'kept'): Promise<Page> {
  const page = await device('tabring', { room });
  await edit(page);
  return page;
}

const putPhoto = (page: Page) =>
  page.evaluate(async (bytes) => {
    const parts = Array.from({ length: bytes / 50_000 }, () => crypto.getRandomValues(new Uint8Array(50_000)));
    const reference = await phoneRoom.files().put(new Blob(parts));
    await phoneRoom.sync.whenSynced();
    return reference;
  }, photoBytes);

/** `edit`: the ms until an edit is saved that is made 3 s into the upload. */
async function upload({ phone, connection }: Scene, room: string): Promise<Figures> {
  await using page = await linkedTab(phone, room);
  const meanwhile = sleep(3000).then(() => connection.measure(() => edit(page)));
  const [photo, { ms }] = await Promise.all([connection.measure(() => putPhoto(page)), meanwhile]);
  return { ...photo, edit: ms };
}

async function download({ phone, laptop, connection }: Scene, room: string): Promise<Figures> {
  const other = await linkedTab(laptop, room);
  const reference = await putPhoto(other);
  await other.close();
  await using page = await phone('tabring', { room });
  await page.waitForFunction(() => ['keeper', 'devices'].includes(phoneRoom.sync.snapshot().reach));
  return await connection.measure(() =>
    page.evaluate(async (photo) => void (await phoneRoom.files().get(photo)), reference),
  );
}

async function http({ phone, connection, peers }: Scene, up: number, down: number): Promise<Figures> {
  await using page = await phone('y-websocket');
  const request = { url: `http://${peers}/${down}`, up };
  return await connection.measure(() =>
    page.evaluate(
      async ({ url, up }) => void (await (await fetch(url, { method: 'POST', body: new Uint8Array(up) })).blob()),
      request,
    ),
  );
}

export const works: Readonly<Record<string, (scene: Scene) => Promise<Rows>>> = {
  visit: visits,

  async rest({ phone, connection }) {
    const rows: Rows = {};
    for (const store of stores) {
      await using _ = await phone(store);
      await sleep(10_000);
      rows[store] = await connection.measure(() => sleep(30_000));
    }
    return rows;
  },

  async wake({ phone, connection }) {
    await using page = await linkedTab(phone);
    await sleep(3000);
    await using _ = await connection.forgetConnections();
    const wakeAndEdit = () => page.evaluate(() => document.dispatchEvent(new Event('resume'))).then(() => edit(page));
    return { tabring: await connection.measure(wakeAndEdit) };
  },

  photo: async (scene) => ({
    'to the keeper': await upload(scene, 'kept'),
    'by HTTP, up': await http(scene, photoBytes, 0),
    'from the keeper': await download(scene, 'kept'),
    'by HTTP, down': await http(scene, 0, photoBytes),
  }),

  async direct(scene) {
    await using receiver = await scene.laptop('tabring', { room: 'pair' });
    const tabring = await upload(scene, 'pair');
    await using sender = await scene.phone('y-websocket');
    return {
      tabring,
      'a bare data channel': await scene.connection.measure(await bareChannel(sender, receiver, photoBytes)),
    };
  },

  async node(scene) {
    await scene.keep('~node');
    return { 'to tabring keep': await upload(scene, '~node'), 'from tabring keep': await download(scene, '~node') };
  },

  /** It comes last, since UDP stays blocked. */
  async 'no-udp'(scene) {
    await scene.connection.blockUdp();
    return visits(scene);
  },
};
