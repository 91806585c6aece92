/**
 * Nodes that a user pauses or kills for a while, to show what the others do without them. The command reaches all pages as cuts do,
 * and each page applies it to its own node. Invariant: a page that comes back does not follow the same command again.
 */

import { commandKeys } from '../../src/api/command-keys.ts';
import type { NodeId, Store } from '../../src/index.ts';
import { type Authority, type Command, giverOf, leadMs, RoomCommands } from './room-commands.ts';

export type OutageKind = 'pause' | 'kill';

export interface OutageCommand extends Command {
  readonly type: OutageKind;
  readonly nodes: readonly NodeId[];
  /** Whether the command is for all nodes but its sender. No tab knows all visitors of a crowd. */
  readonly isForAll?: boolean;
}

/**
 * Long enough for the other nodes to notice and to save without it; shorter than the time after which an heir takes over ([ID-2]).
 */
export const outageSeconds = 15;

export const outageKey = `${commandKeys}outage`;

/** The latest outage that this page has heard of. */
export interface OutageState {
  readonly kind: OutageKind;
  isFor(node: NodeId): boolean;
  /** On the clock of `performance.now()`. */
  readonly endsAt: number;
}

export class Outages {
  latest: OutageState | undefined;
  readonly #commands: RoomCommands<OutageCommand>;
  #lead: ReturnType<typeof setTimeout> | undefined;

  /** `followed`: ids of the commands that this page has followed, also before it was killed. `die` kills this page's node. */
  constructor(store: Store<unknown>, followed: Set<string>, die: () => void, authority?: Authority) {
    const begin = { pause: () => store.faults.pause(1000 * outageSeconds), kill: die };
    const follow = (command: OutageCommand, wasThere: boolean): void => {
      const { id, type, nodes, isForAll, at } = command;
      const self = store.view().self.id;
      // A late command is ignored: the tabs on the other side of a cut do not stop when it is healed.
      const isOver = wasThere || at < performance.timeOrigin || Date.now() > at + 1000 * outageSeconds;
      if (isOver) return;
      const isFor = (node: NodeId): boolean => (isForAll ? giverOf(command) !== node : nodes.includes(node));
      this.latest = { kind: type, isFor, endsAt: performance.now() + leadMs + 1000 * outageSeconds };
      if (followed.has(id) || !isFor(self)) return;
      followed.add(id);
      clearTimeout(this.#lead);
      this.#lead = setTimeout(begin[type], leadMs);
    };
    this.#commands = new RoomCommands(store, outageKey, isOutageCommand, follow, authority);
  }

  /** Rejects if the command could not be stored. */
  begin(type: OutageKind, nodes: readonly NodeId[], isForAll = false): Promise<void> {
    return this.#commands.tell({ type, nodes, ...(isForAll && { isForAll }) });
  }

  dispose(): void {
    clearTimeout(this.#lead);
    this.#commands.dispose();
  }
}

export function isOutageCommand(value: unknown): value is OutageCommand {
  if (typeof value !== 'object' || value === null) return false;
  const { type, id, nodes, at }: { readonly [field: string]: unknown } = { ...value };
  const isKnown = type === 'pause' || type === 'kill';
  const areNodes = Array.isArray(nodes) && nodes.every((node) => typeof node === 'string');
  return isKnown && areNodes && typeof id === 'string' && typeof at === 'number';
}
