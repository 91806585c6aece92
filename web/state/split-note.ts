/**
 * The last split of a room that a tab of this browser profile has followed. A tab can read the command from the store
 * only after it has met its peers. With this note, a reloaded or new tab is on its side before that.
 */
import { type CutRule, type FaultPort, openingEvent } from '../../src/api/fault-port.ts';
import type { NodeId } from '../../src/index.ts';
import { areApart, isCutCommand, type SplitCommand, untilHealedS } from './network-partition.ts';

interface NotedSplit {
  readonly command: SplitCommand;
  /** The wall time in ms at which the split ends by itself; 0 if it was healed. */
  readonly endsAt?: number | undefined;
}

const prefix = 'tabring/split/';

export class SplitNote implements CutRule {
  /** The peers that have healed their links while the store opened. */
  readonly healedPeers = new Set<NodeId>();
  readonly #entry: string;

  constructor(room: string) {
    this.#entry = prefix + room;
  }

  /** The store that `open` opens follows this note, until a CutControl takes over. */
  async guard<T>(open: () => Promise<T>, signal: AbortSignal): Promise<T> {
    const follow = (event: Event): void => (event as CustomEvent<FaultPort>).detail.follow(this);
    window.addEventListener(openingEvent, follow, { signal });
    return open().finally(() => window.removeEventListener(openingEvent, follow));
  }

  cuts(self: NodeId, { id }: { id: NodeId }): boolean {
    const { command, endsAt = Number.POSITIVE_INFINITY } = this.read() ?? {};
    return command !== undefined && Date.now() < endsAt && areApart(command, self, id) && !this.healedPeers.has(id);
  }

  healed(peer: NodeId): void {
    this.healedPeers.add(peer);
  }

  read(): NotedSplit | undefined {
    return read(this.#entry);
  }

  /** A note expires `untilHealedS` after it was last written, so a tab in a split writes it again from time to time. */
  write(noted: NotedSplit): void {
    const old = this.read();
    // A tab that was stalled must not bring an ended split back.
    if (old && (old.command.id === noted.command.id ? old.endsAt === 0 : old.command.at > noted.command.at)) return;
    try {
      for (const entry of Object.keys(localStorage))
        if (entry.startsWith(prefix) && !read(entry)) localStorage.removeItem(entry);
      localStorage.setItem(this.#entry, JSON.stringify({ ...noted, expiresAt: Date.now() + 1000 * untilHealedS }));
    } catch {
      // Storage is forbidden or full. The tabs of the other side still cut this one off.
    }
  }

  forget(): void {
    // Reading also shows that storage is allowed.
    if (this.read()) localStorage.removeItem(this.#entry);
  }

  /** Calls the listener when another tab has written the note. */
  listen(listener: () => void, signal: AbortSignal): void {
    window.addEventListener('storage', ({ key }) => key === this.#entry && listener(), { signal });
  }
}

function read(entry: string): NotedSplit | undefined {
  try {
    const { command, endsAt, expiresAt } = JSON.parse(localStorage.getItem(entry) ?? '{}');
    if (!isCutCommand(command) || command.type !== 'split' || !(Date.now() < expiresAt)) return undefined;
    return { command, endsAt: typeof endsAt === 'number' ? endsAt : undefined };
  } catch {
    return undefined;
  }
}
