/**
 * Commands from one page to all pages of its room, as the value of a well-known key. Invariant: each page follows the newest
 * command of the key once, and knows whether it is older than the page.
 */
import type { NodeId, RingConfig, Store } from '../../src/index.ts';
import { asUpkeep } from '../../src/store/extensions/upkeep.ts';

export interface Command {
  /** Contains the node that gave the command, and the time. */
  readonly id: string;
  /** Wall time; later than all commands that the giver knew. */
  readonly at: number;
  /** In a teacher's room: the signature of the other fields. */
  readonly signed?: unknown;
}

export const giverOf = ({ id }: Command): NodeId => id.split('.', 1).join();

/** Decides which tabs may give commands to a room. Without one, all may. */
export interface Authority {
  /** Whether this tab may. */
  readonly mayCommand: boolean;
  /** Rejects if this tab may not. */
  sign<C extends Command>(key: string, command: C): Promise<C>;
  accepts(key: string, command: Command): Promise<boolean>;
  /** Changes the settings of the ring, as `store.configure` does. */
  configure(change: Partial<RingConfig>): Promise<void>;
  dispose(): void;
}

/** Milliseconds from hearing a command to following it, so that it reaches all pages first. */
export const leadMs = 800;

export class RoomCommands<C extends Command> {
  readonly #store: Store<unknown>;
  readonly #key: string;
  readonly #isCommand: (value: unknown) => value is C;
  readonly #authority: Authority | undefined;
  readonly #closing = new AbortController();

  /** `follow` is called with each command; `wasThere`: it is older than this page. */
  constructor(
    store: Store<unknown>,
    key: string,
    isCommand: (value: unknown) => value is C,
    follow: (command: C, wasThere: boolean) => void,
    authority?: Authority,
  ) {
    this.#store = store;
    this.#key = key;
    this.#isCommand = isCommand;
    this.#authority = authority;
    void this.#obey(follow);
  }

  /** Rejects if the command could not be stored. */
  async tell(command: C extends Command ? Omit<C, keyof Command> : never): Promise<void> {
    const { id, epoch } = this.#store.view().self;
    const { signal } = this.#closing;
    const { values, context } = await this.#store.get(this.#key, { signal });
    const at = Math.max(Date.now(), ((await this.#newestOf(values))?.at ?? 0) + 1);
    const given = { ...command, id: `${id}.${epoch}.${at}`, at };
    const signed = (await this.#authority?.sign(this.#key, given)) ?? given;
    await asUpkeep(this.#store, () => this.#store.put(this.#key, signed, { context, signal }));
  }

  async newest(): Promise<C | undefined> {
    return this.#newestOf((await this.#store.get(this.#key, { signal: this.#closing.signal })).values);
  }

  dispose(): void {
    this.#closing.abort();
  }

  async #newestOf(values: readonly unknown[]): Promise<C | undefined> {
    const newest = newestOf(values, this.#isCommand);
    if (!newest || !this.#authority || (await this.#authority.accepts(this.#key, newest))) return newest;
    return this.#newestOf(values.filter((value) => value !== newest));
  }

  async #obey(follow: (command: C, wasThere: boolean) => void): Promise<void> {
    let heard: string | undefined;
    let isFirst = true;
    try {
      for await (const { values } of this.#store.watch(this.#key, { signal: this.#closing.signal })) {
        const command = await this.#newestOf(values);
        if (this.#closing.signal.aborted) return;
        if (command && command.id !== heard) follow(command, isFirst);
        heard = command?.id ?? heard;
        isFirst = false;
      }
    } catch (error) {
      if (!this.#closing.signal.aborted) console.warn('This tab no longer receives the commands of other tabs.', error);
    }
  }
}

/** If several commands are concurrent, all pages choose the same one. */
export const newestOf = <C extends Command>(
  values: readonly unknown[],
  isCommand: (value: unknown) => value is C,
): C | undefined => values.filter(isCommand).toSorted((a, b) => b.at - a.at || (a.id < b.id ? -1 : 1))[0];
