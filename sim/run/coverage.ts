/**
 * The "sometimes" list: events that must happen in some of the runs, since otherwise the runs prove nothing about them.
 * The core reports its own marks as notices. This class sees the others.
 */
import type { Input } from '../../src/core/ready.ts';
import type { Host } from '../world/host.ts';
import type { Observer } from '../world/observer.ts';
import type { World } from '../world/world.ts';

export class Coverage implements Observer {
  readonly #world: World;

  constructor(world: World) {
    this.#world = world;
  }

  stepped(_host: Host, input: Input): void {
    if (input.type === 'write-failed') this.#world.mark('write failed');
    if (input.type === 'opened' && input.opened.epoch > 1) this.#world.mark('opened again');
    if (input.type !== 'message') return;
    const { message } = input;
    if (message.type === 'refused') this.#world.mark('refused');
    if (message.type === 'store') this.#world.mark(`stored by ${message.reason}`);
    if (message.type === 'round' && message.mayWait) this.#world.mark('round that may wait');
    if (message.type === 'probed') this.#world.mark('probed');
  }
}

/** Marks that the sum of many runs must have. */
export const sometimes: readonly string[] = [
  'siblings',
  'under quorum',
  'read under quorum',
  'hinted',
  'hint given up',
  'key handed over',
  'refused',
  'probed',
  'stored by repair',
  'stored by hint',
  'stored by sync',
  'write failed',
  'opened again',
  'power cut lost something',
  'watcher told',
  'list complete',
  'list incomplete',
  'anchor out of reach',
  'copy imported',
  'round that may wait',
  // Results of faults
  'away for weeks',
  'away longer than the tombstone time',
  'cut of 6 s',
  'cut of 60 s',
  'half a ring changed',
  'introduced by a peer',
  'killed in a write',
  'lied to',
  'link overflowed',
  'one-way link for good',
  'rest without the dead',
  'stalled for more than 5 s',
  'values rotted',
  'went on alone',
  // The core's own marks
  'checkpoint',
  'configured',
  'fallback-read',
  'forgotten',
  'found',
  'hedge',
  'hint-delivered',
  'hint-expired',
  'hint-refused',
  'hint-stored',
  'pull',
  'put-round',
  'put-left-round',
  'get-round',
  'get-left-round',
  'read-from-disk',
  'read-repair',
  'reaped-version',
  'rot-found',
  'scrubbed',
  'session-widened',
  'sloppy-write',
  'suspect',
  'sync-interrupted',
  'sync-push',
  'transfer-done',
  'value-lost',
];
