/** A tab of a history: a device of its own, whose disk outlasts its pages. */
import type { Store } from '../../api/api.ts';
import type { TransportPort } from '../../api/ports.ts';
import { faultPortOf } from '../../store/internals.ts';
import { openStore } from '../../store/open-store.ts';
import { openSync } from '../../store/sync/open-sync.ts';
import { MemoryDisk } from '../memory-storage.ts';
import { followWrites, type OwnWrite } from '../timeline/own-writes.ts';
import type { SearchOptions } from './api.ts';
import { type ActionCall, isBug } from './calls.ts';
import { Chance } from './chance.ts';
import { thrown } from './failure.ts';
import type { VirtualPorts } from './virtual-ports.ts';
import { VirtualPage, type VirtualTime } from './virtual-time.ts';

/** The search passes values between the test's functions, and needs none of their types. */
export type Application = SearchOptions<unknown, unknown, unknown>;

export interface World {
  readonly application: Application;
  readonly seed: number;
  readonly time: VirtualTime;
  readonly ports: VirtualPorts;
  wrote(tab: VirtualTab, write: OwnWrite): void;
  /** A tab has stored a change. */
  changed(): void;
}

/** In ms. How long a page takes to load, and how often a tab looks whether its writes are saved. */
const times = { load: 50, look: 5 };

export class VirtualTab {
  readonly number: number;
  readonly name: string;
  page: VirtualPage;
  /** Undefined while it opens. */
  store: Store<unknown> | undefined;
  /** The names of the page's calls of the application that have yet to end. */
  waits: string[] = [];
  #app: Promise<unknown>;
  #transport: TransportPort | undefined;
  #loads = 0;
  readonly #disk = new MemoryDisk();
  readonly #world: World;

  constructor(number: number, world: World) {
    this.number = number;
    this.name = `tab ${number}`;
    this.#world = world;
    this.page = this.#newPage();
    this.#app = this.#open();
  }

  /** Whether it runs, has opened its application, and has ended all calls and saved their writes. */
  get isIdle(): boolean {
    return this.waits.length === 0 && this.page.stalledUntil <= this.#world.time.now && !this.#isSaving;
  }

  get #isSaving(): boolean {
    return this.store !== undefined && openSync(this.store).snapshot().saving === true;
  }

  /** After a reload the peers get a goodbye, and after a crash they do not. */
  restart(isCrash: boolean): void {
    const { skewMs } = this.page;
    this.page.hasEnded = true;
    this.#transport?.stop(isCrash);
    this.store = undefined;
    this.waits = [];
    this.page = this.#newPage();
    this.page.skewMs = skewMs;
    this.#app = this.#open();
  }

  /** Makes the store follow the present cuts. */
  followCuts(): void {
    const { time, ports } = this.#world;
    time.post(this.page, 0, () => this.store && faultPortOf(this.store).follow(ports.cuts));
  }

  /** `begin` makes the call once the page is able to. */
  act(action: string, begin: () => ActionCall): void {
    const { application, time } = this.#world;
    void this.#withApp(`the action ${action}`, async (app, page) => {
      const call = begin();
      await call.run(application, app);
      const { error } = call.call;
      if (isBug(error)) time.fail(thrown(`The action ${action} of ${this.name}`, error));
      if (call.state !== 'returned') return;
      do await time.sleep(times.look, page);
      while (this.#isSaving);
      call.state = 'acknowledged';
    });
  }

  read(tell: (outcome: PromiseSettledResult<unknown>) => void): void {
    void this.#withApp('read', async (app) => {
      const [outcome] = await Promise.allSettled([(async () => this.#world.application.read(app))()]);
      tell(outcome);
    });
  }

  async #withApp(name: string, use: (app: unknown, page: VirtualPage) => Promise<void>): Promise<void> {
    const { page, waits } = this;
    waits.push(name);
    const app = await this.#app;
    await this.#world.time.sleep(0, page);
    await use(app, page);
    waits.splice(waits.indexOf(name), 1);
  }

  #newPage(): VirtualPage {
    return new VirtualPage(this.name, new Chance(this.#world.seed, `page ${this.number} ${++this.#loads}`));
  }

  /** Never rejects. */
  async #open(): Promise<unknown> {
    const { application, time, ports } = this.#world;
    const { page, waits } = this;
    waits.push('open');
    await time.sleep(times.load, page);
    const own = ports.of(this.number, page, this.#disk);
    this.#transport = own.transport;
    try {
      const store = await openStore({ ...application.store, room: 'search', signaling: false, ports: own });
      this.store = store;
      faultPortOf(store).follow(ports.cuts);
      store.addEventListener('change', () => this.#world.changed());
      followWrites(Object(store), 'decoded', (write) => {
        this.#world.wrote(this, write);
        return true;
      });
      const app = await application.open(store, { tab: this.number });
      waits.shift();
      return app;
    } catch (error) {
      time.fail(thrown(`Opening ${this.name}`, error));
      return new Promise(() => undefined);
    }
  }
}
