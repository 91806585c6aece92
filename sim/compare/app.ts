/** The page that each device of a program opens. It uses only the public API. */
import { Doc } from 'yjs';
import { type Collection, json, openCollection, openStore, pageInvitation, type Store } from '../../src/index.ts';
import { TabringProvider } from '../../src/yjs/index.ts';
import type { Device } from '../histories/platform/device.ts';
import { Tab } from '../histories/platform/tab.ts';
import type { Condition } from './program.ts';

export interface Item {
  title?: string;
  note?: string;
  count?: number;
  tags?: string[];
}

/** In ms. An opening may wait a second for the list. Calls on a list that is loading begin after that, so that both builds have the same items. */
const firstLoadMs = 1100;

export const pause = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));

export class App {
  readonly tab: Tab;
  readonly store: Store<string>;
  readonly list: Collection<Item>;
  /** The documents whose providers have emitted `deleted`. */
  readonly deletedTexts = new Set<string>();
  readonly #texts = new Map<string, TabringProvider>();

  static async open(device: Device, address: string, host: string, conditions: readonly Condition[]): Promise<App> {
    const tab = new Tab(device.name, device, address);
    return tab.call(async () => {
      const store = await openStore({
        ...pageInvitation('room', { sealed: conditions.includes('sealed') }),
        signaling: `wss://${host}/`,
        keep: conditions.includes('keeper'),
        codec: json<string>(),
      });
      const mayLackCopy = conditions.includes('loading') && device.name === 'Ada';
      const [list] = await Promise.all([openCollection<Item>(store, 'list/'), mayLackCopy && pause(firstLoadMs)]);
      return new App(tab, store, list);
    });
  }

  private constructor(tab: Tab, store: Store<string>, list: Collection<Item>) {
    this.tab = tab;
    this.store = store;
    this.list = list;
  }

  /** A document stays open from its first use, until it is closed. */
  async provider(name: string): Promise<TabringProvider> {
    const provider = this.#texts.getOrInsertComputed(name, () => {
      const opened = new TabringProvider(this.store, name, new Doc());
      opened.on('deleted', () => this.deletedTexts.add(name));
      return opened;
    });
    await provider.doc.whenLoaded;
    return provider;
  }

  async closeProvider(name: string): Promise<void> {
    const provider = this.#texts.get(name);
    this.#texts.delete(name);
    await provider?.destroy();
  }
}
