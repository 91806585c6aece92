/** One room of `tabring keep`: holds its node open, and reports its status to the log and to a file. */
import { setTimeout as wait } from 'node:timers/promises';
import { messageOf, printable } from '../src/node/commands/output.ts';
import { type NodeView, SignalingError } from '../src/node/index.ts';
import { type Invitation, readInvitation } from '../src/node/invitation.ts';
import { isUp } from '../src/node/is-up.ts';
import { type KeepOptions, type KeptNode, keepRoom } from '../src/node/kept/keep-room.ts';
import type { Predecessor } from '../src/node/kept/predecessors.ts';
import { nameOfRoom } from '../src/room/invitations/invitation-url.ts';
import { admissionOf, rootOf } from '../src/room/secret/sealed-secret.ts';
import { everyMs, type KeptStatus, removeStatus, statusOf, writeStatus } from './kept-status.ts';

/** The pause after a refusal, which may pass. */
const againMs = 5000;
/** The same if the server has another protocol, which only a deployment can change ([SIG-47]). */
const otherVersionMs = 60_000;
/** The log says what a node holds at most once in this time. */
const logMs = 60_000;

const linkAlarms = {
  followed:
    'The link of this room has been replaced, and this node now uses the new one. The old link still starts the node with this folder; everything else needs the new one.',
  unsaved:
    'The link of this room has been replaced, and this node could not save the new one: give it the new link when you start it again.',
  doubtful:
    'No other member has connected with this link. If tabs are open, the link may have been replaced while this node was away: start it with the new link, and it keeps its data.',
};

const wholeLink =
  'This link can read the sealed room. The node does not use or store the part that decrypts. To keep that part off this machine, use the link from "tabring keeper-link".';

export type KeptRoomOptions = KeepOptions & { readonly signal: AbortSignal };

export class KeptRoom {
  readonly #file: string;
  readonly #link: Invitation;
  readonly #hasSecret: boolean;
  readonly #options: KeptRoomOptions;
  #status: KeptStatus;
  #logged = '';
  #loggedAt = 0;
  /** Since when the node is connected and has met no member; undefined once it has met one. */
  #aloneSince: number | undefined;

  constructor(file: string, link: string, options: KeptRoomOptions) {
    const invitation = readInvitation(link);
    const { room, secret } = invitation;
    this.#file = file;
    // The node of a sealed room has no use for the part that can read ([SEAL-3]).
    this.#link = secret === undefined ? invitation : { ...invitation, secret: admissionOf(secret) };
    this.#hasSecret = secret !== undefined;
    this.#options = options;
    this.#status = {
      room: nameOfRoom(room),
      pid: process.pid,
      at: 0,
      state: 'opening',
      holds: 'opens',
      alarms: [],
    };
    if (rootOf(secret) !== undefined) this.#log(wholeLink);
  }

  /** Runs until the signal aborts. Rejects if the node cannot be opened at first, and waiting would not help. */
  async run(): Promise<void> {
    const { signal } = this.#options;
    let hasOpened = false;
    while (!signal.aborted) {
      try {
        const onWaiting = (what: string): void => this.#report({ state: 'opening', holds: `waiting for the ${what}` });
        await using node = await keepRoom(this.#link, { ...this.#options, onWaiting });
        hasOpened = true;
        await this.#watch(node);
      } catch (error) {
        if (signal.aborted) break;
        if (!hasOpened && !(error instanceof SignalingError)) throw error;
        this.#report({ state: 'opening', holds: messageOf(error) });
        const isOtherVersion =
          error instanceof SignalingError && (error.server === 'older' || error.server === 'newer');
        await wait(isOtherVersion ? otherVersionMs : againMs, undefined, { signal }).catch(() => undefined);
      }
    }
    this.#report({ state: 'ended' });
  }

  /** Reports the status until the signal aborts. Rejects if the store ends by itself. */
  async #watch(node: KeptNode): Promise<void> {
    const { store } = node;
    const waiting = new Set(node.predecessors);
    const takeOvers: Promise<void>[] = [];
    this.#aloneSince = Date.now();
    while (!store.closed.aborted) {
      const view = store.view();
      const status = statusOf(view);
      this.#report({ ...status, alarms: [...status.alarms, ...this.#alarmsOfLink(node, view)] });
      for (const predecessor of waiting) {
        if (!node.isHeirOf(predecessor)) continue;
        waiting.delete(predecessor);
        takeOvers.push(this.#takeOver(node, predecessor));
      }
      await wait(everyMs, undefined, { signal: store.closed }).catch(() => undefined);
    }
    // Predecessors close with the store. Their files are whole when they have ended.
    await Promise.all(takeOvers);
    if (!this.#options.signal.aborted) throw store.closed.reason;
  }

  /** Only linked nodes hear of a new secret. A node that was away cannot tell a replaced link from a room whose tabs are closed. */
  #alarmsOfLink({ link }: KeptNode, { self, members, signaling }: NodeView): string[] {
    if (signaling !== 'open') this.#aloneSince = Date.now();
    if (members.some((member) => member.id !== self.id && isUp(member))) this.#aloneSince = undefined;
    const isDoubtful = this.#hasSecret && this.#aloneSince !== undefined && Date.now() - this.#aloneSince > everyMs;
    return [...(link === 'as given' ? [] : [linkAlarms[link]]), ...(isDoubtful ? [linkAlarms.doubtful] : [])];
  }

  async #takeOver(node: KeptNode, predecessor: Predecessor): Promise<void> {
    this.#log(`is taking over the data of ${predecessor.file}, which has an earlier link of this room`);
    try {
      removeStatus(predecessor.file);
      if (await node.takeOver(predecessor))
        this.#log(`has taken over the data of ${predecessor.file}, and deleted that file`);
      else this.#log(`has set ${predecessor.file} aside instead`);
    } catch (error) {
      this.#log(`will take over the data of ${predecessor.file} at its next start: ${messageOf(error)}`);
    }
  }

  #report(news: Partial<KeptStatus>): void {
    const before = this.#status;
    this.#status = { ...before, ...news, at: Date.now() };
    writeStatus(this.#file, this.#status);
    const { state, holds, alarms } = this.#status;
    const raised = alarms.filter((alarm) => !before.alarms.includes(alarm));
    const isNew = state !== before.state || (state === 'opening' && holds !== before.holds);
    const isDue = holds !== this.#logged && Date.now() - this.#loggedAt > logMs;
    if (isNew || isDue) {
      this.#logged = holds;
      this.#loggedAt = Date.now();
      this.#log(state === 'ended' ? 'ended' : holds);
    }
    for (const alarm of raised) this.#log(alarm);
  }

  #log(line: string): void {
    console.log(printable(`${new Date().toISOString()} ${this.#status.room}: ${line}`));
  }
}
