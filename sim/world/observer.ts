/** The events of a simulated world, for checkers, clients and traces. Observers hear of each event at once. */

import type { ClientReply } from '../../src/core/client-requests.ts';
import type { Input, Ready } from '../../src/core/ready.ts';
import type { WriteBatch } from '../../src/core/storage.ts';
import type { Host } from './host.ts';
import type { ReadOperation, WriteOperation } from './operation-log.ts';

export interface Observer {
  /** Describes an event in words: a fault begins or ends, a tab opens, a checker finds a violation, and so on. */
  noted?(text: string): void;
  started?(host: Host): void;
  /** The process of the host has ended. Its disk may be in any state. */
  stopped?(host: Host): void;
  stepped?(host: Host, input: Input, ready: Ready): void;
  /** The disk of the host has committed the batch. */
  committed?(host: Host, batch: WriteBatch): void;
  /** Called before (true) and after the disk loses some or all of its committed data. */
  losing?(host: Host, before: boolean, loss: Loss): void;
  /** Weeks have passed at once (faults/weeks.ts). The room has now run for `uptime` ms. */
  aged?(uptime: number): void;
  /** The client has the answer to its operation. */
  answered?(operation: ReadOperation | WriteOperation, reply: ClientReply): void;
  /** All faults have ended, and the world should be at rest. */
  atRest?(): void;
}

/** `handed-over`: the node has left, so this may lose nothing. */
export type Loss = 'power-cut' | 'wiped' | 'vanished' | 'rotten' | 'restored' | 'removed' | 'handed-over';
