/**
 * Peers stop sending to a node whose disk has refused a write (refusing-peers.ts), and their backoff can be long. This file
 * notices when the disk may have space again, and tells the peers to retry at once, by an empty `want` message ([RETRY-2]).
 */
import type { StoredChange } from '../capabilities/events.ts';
import type { Needs } from '../capabilities/needs.ts';
import { sizeOf } from '../version/state.ts';

const shrinks = ({ before, after }: StoredChange): boolean => sizeOf(after?.live ?? []) < sizeOf(before?.live ?? []);

export class FreeSpace {
  readonly #env: Needs<'out' | 'reach' | 'pacing'>;
  /**
   * `keys`: the disk has refused a write with keys, and the peers are told once a commit frees space. `all`: it has even refused a
   * write without keys, which a nearly full disk would take. Then the peers are told after any commit.
   */
  #refuses: 'nothing' | 'keys' | 'all' = 'nothing';

  constructor(env: Needs<'out' | 'reach' | 'pacing'>) {
    this.#env = env;
  }

  writeEnded(_write: number, complete: boolean, changes: readonly StoredChange[]): void {
    if (complete) this.#committed(changes);
    else if (this.#refuses !== 'all') this.#refuses = changes.length === 0 ? 'all' : 'keys';
  }

  #committed(changes: readonly StoredChange[]): void {
    const { out, reach, pacing } = this.#env;
    if (this.#refuses === 'nothing' || (this.#refuses === 'keys' && !changes.some(shrinks))) return;
    this.#refuses = 'nothing';
    for (const peer of reach.linked())
      if (!pacing.idle.isAsleep(peer)) out.send(peer, { type: 'want', id: 0, keys: [] });
  }
}
