/** The devices and the server of a program, and what can happen to them. */
import { openCollection } from '../../src/index.ts';
import { sleep } from '../histories/platform/clock.ts';
import { Device } from '../histories/platform/device.ts';
import { Program as Process } from '../histories/platform/program.ts';
import { pageOrigin, Server } from '../histories/server.ts';
import { App, pause } from './app.ts';
import type { Condition, Incident, Program } from './program.ts';

const speeds = {
  usual: { up: 2, down: 10, roundTripMs: 60 },
  slow: { up: 0.25, down: 0.5, roundTripMs: 700 },
};

export class Room {
  readonly server: Server;
  readonly #conditions: readonly Condition[];
  /** By the name of the device. While a page reloads, its promise is that of the next one. */
  readonly #apps = new Map<string, Promise<App>>();
  readonly #devices: Device[] = [];
  readonly #opened: App[] = [];
  #invitation = `${pageOrigin}/`;

  constructor({ conditions }: Program, scratch: string) {
    this.#conditions = conditions;
    this.server = new Server(scratch, conditions.includes('keeper'));
  }

  /** All that the devices have sent. */
  get bytes(): number {
    return this.#devices.reduce((sum, { connection }) => sum + connection.up.bytes, 0);
  }

  app(name: string): Promise<App> {
    return this.#apps.get(name) ?? Promise.reject(new Error(`there is no device "${name}"`));
  }

  apps(): Promise<App[]> {
    return Promise.all(this.#apps.values());
  }

  async join(name: string): Promise<App> {
    const speed = name === 'Ada' && this.#conditions.includes('slow line') ? speeds.slow : speeds.usual;
    const device = new Device(name, { ...speed, roundTripMs: speed.roundTripMs * (0.9 + 0.2 * Math.random()) }, 5);
    this.#devices.push(device);
    const app = await this.#open(device);
    this.#invitation = device.lastAddress ?? this.#invitation;
    return app;
  }

  async reload(name: string): Promise<App> {
    const { tab } = await this.app(name);
    return this.#open(tab.device, tab.close());
  }

  /** Resolves when the fault has ended. */
  async suffer({ name, forMs }: Incident): Promise<void> {
    const [ada, ...peers] = this.#devices.toSorted((one, other) => one.name.localeCompare(other.name));
    if (ada === undefined) throw new Error('the room has no device');
    const during = async (begin: () => unknown, end: () => unknown): Promise<void> => {
      await begin();
      await sleep(forMs);
      await end();
    };
    const { connection } = ada;
    const tabs = this.#opened.map(({ tab }) => tab).filter(({ device }) => device !== ada);
    // A blocked thread, unlike a frozen tab, gets no event.
    const block = (blocked: readonly Process[]): Promise<void> =>
      during(
        () => blocked.map((tab) => Process.prototype.freeze.call(tab)),
        () => blocked.map((tab) => Process.prototype.resume.call(tab)),
      );
    if (name === 'one peer stalls') return block(tabs.filter(({ device }) => device === peers.at(-1)));
    if (name === 'all peers stall') return block(tabs);
    if (name === 'restart')
      return during(
        () => this.server.stop(),
        () => this.server.start(),
      );
    const fault = name === 'cut' ? { island: {} } : { state: name === 'offline' ? 'offline' : 'silent' };
    return during(
      () => Object.assign(connection, fault),
      () => Object.assign(connection, name === 'cut' ? { island: undefined } : { state: 'up' }),
    );
  }

  /** Loads the lists of Ada's background work, so that their opening takes no time on either build. */
  async loadLists(): Promise<void> {
    const { tab, store } = await this.app('Ada');
    const wanted = [
      this.#conditions.includes('busy page') && 'board/',
      this.#conditions.includes('import') && 'imported/',
    ];
    const load = async (prefix: string): Promise<void> => {
      const list = await openCollection(store, prefix);
      await pause(2000);
      await list.close();
    };
    await tab.do(() => Promise.all(wanted.map((prefix) => prefix && load(prefix))));
  }

  /** Ada's page moves dozens of items, several times a second. */
  async keepBusy(forMs: number): Promise<void> {
    const { tab, store } = await this.app('Ada');
    await tab.do(async () => {
      const board = await openCollection(store, 'board/');
      const move = () => Array.from({ length: 40 }, (_, at) => board.set(`${at}`, { x: Date.now() }).catch(() => {}));
      const timer = setInterval(move, 300);
      setTimeout(() => clearInterval(timer), forMs);
    });
  }

  /** Ada's page adds a long list at once. */
  async import(): Promise<void> {
    const { tab, store } = await this.app('Ada');
    await tab.do(async () => {
      const list = await openCollection(store, 'imported/');
      await Promise.allSettled(Array.from({ length: 400 }, (_, at) => list.set(`${at}`, { text: 'word '.repeat(40) })));
    });
  }

  end(): void {
    for (const { tab } of this.#opened) tab.kill();
    this.server.program?.kill();
  }

  #open(device: Device, after?: Promise<void>): Promise<App> {
    const opening = (async () => {
      await after;
      const app = await App.open(device, device.lastAddress ?? this.#invitation, this.server.host, this.#conditions);
      this.#opened.push(app);
      return app;
    })();
    this.#apps.set(device.name, opening);
    return opening;
  }
}
