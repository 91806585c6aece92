/**
 * Raises alarms for messages that should not exist ([RING-10]): those of this node that no peer
 * would take, and events of a peer that no other node takes. The invariant: neither reaches a node.
 */
import type { NodeId } from '../core/ids.ts';
import type { MessageType } from '../core/message.ts';
import type { DriverAlarms } from './alarms.ts';

export class MessageFaults {
  readonly #alarms: DriverAlarms;
  readonly #unsound = new Map<NodeId, number>();
  #unsent = 0;

  constructor(alarms: DriverAlarms) {
    this.#alarms = alarms;
  }

  /** A message of this node passes no peer's schema: it was not sent. */
  unsendable(type: MessageType): void {
    this.#unsent += 1;
    this.#alarms.raise(
      'message-unsent',
      `${this.#unsent} messages from this tab (the last: '${type}') were not sent, because other tabs would reject them: ` +
        'this is a bug in Tabring, so reload this tab, and report it',
    );
  }

  /** A peer's history has come. `unsound`: the number of its invalid events. */
  history(peer: NodeId, unsound: number): void {
    if (unsound > 0) this.#unsound.set(peer, unsound);
    else if (!this.#unsound.delete(peer)) return;
    this.#updateAlarm();
  }

  down(peer: NodeId): void {
    if (this.#unsound.delete(peer)) this.#updateAlarm();
  }

  #updateAlarm(): void {
    const tabs = [...this.#unsound].map(([peer, events]) => `${peer} (${events})`).join(', ');
    const message = `Some tabs are sending invalid membership events, which were skipped: ${tabs}. Reload those tabs`;
    this.#alarms.update({ 'history-unsound': tabs === '' ? undefined : message });
  }
}
