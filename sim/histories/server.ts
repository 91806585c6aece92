/** `tabring serve`: the product's signaling server and keeper, with SQLite in a temporary folder. */
import { cpSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { KeeperFolder } from '../../src/keeper/node/folder.ts';
import { Keeper } from '../../src/keeper/node/keeper.ts';
import { OpenRooms } from '../../src/keeper/open-rooms.ts';
import { keeperSettings } from '../../src/keeper/settings.ts';
import { limitsWith } from '../../src/server/limits.ts';
import { Proxies } from '../../src/server/proxies.ts';
import { Signaling } from '../../src/server/signaling.ts';
import { numberOf, type Sqlite } from '../../src/sqlite/sqlite.ts';
import { Connection } from './platform/connection.ts';
import { callingProgram, type Machine, Program, runningProgram } from './platform/program.ts';
import { listening } from './platform/web-socket.ts';

export const pageOrigin = 'https://page.invalid';

const sqlite = Object(process.getBuiltinModule('node:sqlite'));
const sqliteCodes = { full: 13, broken: 10 };
const servers = new WeakMap<object, Server>();

// Each transaction of the keeper ends here.
const { exec } = sqlite.DatabaseSync.prototype;
const countedRows = new WeakMap<Sqlite, number>();
sqlite.DatabaseSync.prototype.exec = function (this: Sqlite, sql: string): void {
  const server = servers.get(runningProgram() ?? {});
  if (server && (sql === 'commit' || sql === 'rollback')) {
    const rows = numberOf(this, 'select total_changes()');
    const written = rows - (countedRows.get(this) ?? 0);
    countedRows.set(this, rows);
    server.writtenRows += written;
    if (sql === 'commit' && written > 0 && server.diskFault)
      throw Object.assign(new Error(`the disk is ${server.diskFault}`), { errcode: sqliteCodes[server.diskFault] });
  }
  exec.call(this, sql);
};

const { save } = KeeperFolder.prototype;
KeeperFolder.prototype.save = function (id, record) {
  if (servers.get(runningProgram() ?? {})?.refusesRecords) throw new Error('the disk is full');
  save.call(this, id, record);
};

// The system closes the databases of a killed process.
sqlite.DatabaseSync = new Proxy(sqlite.DatabaseSync, {
  construct(real, given) {
    const database: Disposable = Reflect.construct(real, given);
    runningProgram()?.atEnd(() => database[Symbol.dispose]());
    return database;
  },
});

type Room = Parameters<OpenRooms['wake']>[0];

/** By server process, the rooms that it has woken, and how often it has done so. */
const woken = new WeakMap<object, { readonly open: OpenRooms; readonly rooms: Set<Room>; wakes: number }>();
const { wake } = OpenRooms.prototype;
OpenRooms.prototype.wake = function (room, address) {
  const seen = woken.get(callingProgram()) ?? { open: this, rooms: new Set(), wakes: 0 };
  woken.set(callingProgram(), seen);
  seen.rooms.add(room);
  if (!room.isAwake) seen.wakes += 1;
  return wake.call(this, room, address);
};

export class Server implements Machine {
  readonly connection = new Connection({ up: 1000, down: 1000, roundTripMs: 0 });
  /** The keeper's folder. */
  readonly folder: string;
  /** These three take effect at the next start. */
  hasKeeper: boolean;
  readonly environment: Record<string, string> = { TABRING_KEEPER_IDLE_MS: '1000' };
  host = 'server.invalid';
  skewMs = 0;
  /** While this is set, the databases refuse every write. */
  diskFault: keyof typeof sqliteCodes | undefined;
  /** While this is set, no room's record can be written, and so no new secret. */
  refusesRecords = false;
  /** Includes the rows that were rolled back, but not those of indexes. */
  writtenRows = 0;
  program: Program | undefined;
  #close: (() => Promise<void>) | undefined;

  constructor(scratch: string, hasKeeper: boolean) {
    this.folder = join(scratch, 'keeper');
    this.hasKeeper = hasKeeper;
  }

  get isUp(): boolean {
    return this.program?.state === 'running';
  }

  get #woken() {
    return this.program && woken.get(this.program);
  }

  get isAsleep(): boolean {
    return ![...(this.#woken?.rooms ?? [])].some(({ isAwake }) => isAwake);
  }

  /** Since the last start. */
  get wakes(): number {
    return this.#woken?.wakes ?? 0;
  }

  /** All rooms sleep, whatever they are doing, as at the limit of open rooms. */
  putToSleep(): void {
    const { open, rooms = [] } = this.#woken ?? {};
    for (const room of rooms) this.program?.step(() => open?.sleep(room));
  }

  /** The problems of rooms, as `tabring status` shows them. */
  problems(): string[] {
    return Object.values(new KeeperFolder(this.folder).report?.rooms ?? {}).flatMap(({ problem }) => problem ?? []);
  }

  /** The secrets of the kept rooms, as one text. A story waits for its change to cut a call short. */
  secrets(): string {
    return [...new KeeperFolder(this.folder).records().values()].map((record) => record?.secret).join();
  }

  async start(): Promise<void> {
    if (this.isUp) return;
    const { host } = this;
    const program = new Program('the server', this);
    this.program = program;
    servers.set(program, this);
    await program.do(async () => {
      // The comparison also runs the last release's keeper, which takes network options, and opens asynchronously.
      const open: (...options: [...Parameters<typeof Keeper.open>, object]) => Keeper | Promise<Keeper> = Keeper.open;
      const keeper = this.hasKeeper ? await open(this.folder, keeperSettings(this.environment), {}) : undefined;
      const rule = { origins: [pageOrigin], hosts: [], allowNoOrigin: false };
      const signaling = new Signaling(limitsWith({}), rule, new Proxies([]), () => [], keeper);
      listening.set(host, {
        program,
        upgrade: (request, socket) => signaling.upgrade(request, socket, Buffer.alloc(0)),
      });
      program.atEnd(() => listening.delete(host));
      this.#close = async () => {
        signaling.close();
        await keeper?.close();
      };
    });
  }

  async stop(): Promise<void> {
    await this.program?.do(() => this.#close?.());
    this.program?.kill();
  }

  backUp(): Promise<void> {
    return this.#replace(`${this.folder}.backup`, this.folder);
  }

  restore(): Promise<void> {
    return this.#replace(this.folder, `${this.folder}.backup`);
  }

  empty(): Promise<void> {
    return this.#replace(this.folder);
  }

  async #replace(folder: string, source?: string): Promise<void> {
    await this.stop();
    rmSync(folder, { recursive: true, force: true });
    if (source !== undefined) cpSync(source, folder, { recursive: true });
    await this.start();
  }
}
