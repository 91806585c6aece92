/** `tabring keep`: nodes that stay in their rooms, so that the data outlives all tabs. */
import { text as textOf } from 'node:stream/consumers';
import { setTimeout as wait } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { SignalingError, type Store } from '../src/index.ts';
import { nameOfRoom } from '../src/invitations/invitation-url.ts';
import { linksIn, readInvitation } from '../src/node/invitation.ts';
import { fileOf, type KeepOptions, keepRoom } from '../src/node/keep-room.ts';
import { dataFolder, everyMs, type KeptStatus, stateOf, writeStatus } from './kept-status.ts';
import { onEnd } from './on-end.ts';

export const help = `Usage: tabring keep [LINK …] [--data DIR] [--weight N] [--app NAME] [--signaling URL]

Keeps a node in the room of each invitation link, with a copy of its data. Tabs may all close.
Other users of this machine may see the arguments of a process. So a link can also come from
the variable TABRING_LINK, or from standard input.

  --data DIR        where the data goes: TABRING_DATA, or ${dataFolder()}
  --weight N        its share of the data, from 0.1 to 100; a tab has 1
  --app NAME        the option "app" of your application's openStore, if it has one
  --signaling URL   the signaling server, if it is not where the page is

TABRING_ICE_SERVERS has STUN and TURN servers, in JSON as "iceServers" of openStore takes them.`;

/** The pause after a refusal, which may pass. */
const againMs = 5000;
/** The log says what a node holds at most once in this time. */
const logMs = 60_000;

export async function run(args: readonly string[]): Promise<void> {
  const string = { type: 'string' } as const;
  const options = { data: string, weight: string, app: string, signaling: string };
  const { values, positionals } = parseArgs({ args: [...args], options, allowPositionals: true });
  const text = await given(positionals);
  if (text.trim() === '')
    throw new Error('there is no link: give an invitation as an argument, in TABRING_LINK, or on standard input');
  // If another user lists the processes, this title is shown in place of the links.
  process.title = 'tabring keep';
  const ending = new AbortController();
  const { signal } = ending;
  const keeping: Keeping = {
    folder: dataFolder(values.data),
    signal,
    ...(values.weight !== undefined && { weight: Number(values.weight) }),
    ...(values.app !== undefined && { app: values.app }),
    ...(values.signaling !== undefined && { signaling: values.signaling }),
    ...iceServersOf(process.env.TABRING_ICE_SERVERS),
  };
  const rooms = new Map(linksIn(text).map((link) => [fileOf(link, keeping), link]));
  const kept = [...rooms].map(([file, link]) => new KeptRoom(file, link, keeping).run());
  const end = (): Promise<unknown> => {
    ending.abort();
    return Promise.allSettled(kept);
  };
  onEnd(end);
  try {
    await Promise.all(kept);
  } catch (error) {
    // If one of several rooms cannot be opened, the command ends, so that its user hears of it at once.
    await end();
    console.error(`tabring: ${error instanceof Error ? error.message : String(error)}`);
    process.exit(1);
  }
}

function iceServersOf(text = ''): Pick<KeepOptions, 'iceServers'> {
  try {
    return text === '' ? {} : { iceServers: JSON.parse(text) };
  } catch {
    throw new Error('TABRING_ICE_SERVERS must be JSON, such as [{"urls":"stun:stun.example"}]');
  }
}

/** The text with the links: the arguments, else the environment, else standard input. */
async function given(positionals: readonly string[]): Promise<string> {
  if (positionals.length > 0) return positionals.join('\n');
  if (process.env.TABRING_LINK) return process.env.TABRING_LINK;
  if (process.stdin.isTTY) console.error('Paste the invitation link, press Enter, then Ctrl+D:');
  return textOf(process.stdin);
}

type Keeping = KeepOptions & { readonly signal: AbortSignal };

class KeptRoom {
  readonly #file: string;
  readonly #link: string;
  readonly #options: Keeping;
  readonly #room: string;
  #status: KeptStatus;
  #logged = '';
  #loggedAt = 0;

  constructor(file: string, link: string, options: Keeping) {
    this.#file = file;
    this.#link = link;
    this.#options = options;
    this.#room = nameOfRoom(readInvitation(link).room);
    this.#status = { room: this.#room, pid: process.pid, at: 0, state: 'opening', holds: 'opens', alarms: [] };
  }

  /** Runs until the signal aborts. Rejects if the node cannot be opened at first, and waiting would not help. */
  async run(): Promise<void> {
    const { signal } = this.#options;
    let hasOpened = false;
    while (!signal.aborted) {
      try {
        const onWaiting = (what: string): void => this.#say({ state: 'opening', holds: `waits for the ${what}` });
        await using store = await keepRoom(this.#link, { ...this.#options, onWaiting });
        hasOpened = true;
        await this.#watch(store);
      } catch (error) {
        if (signal.aborted) break;
        if (!hasOpened && !(error instanceof SignalingError)) throw error;
        this.#say({ state: 'opening', holds: error instanceof Error ? error.message : String(error) });
        await wait(againMs, undefined, { signal }).catch(() => undefined);
      }
    }
    this.#say({ state: 'ended' });
  }

  /** Reports the status until the signal aborts. Rejects if the store ends by itself. */
  async #watch(store: Store<Uint8Array>): Promise<void> {
    while (!store.closed.aborted) {
      this.#say(stateOf(store.view()));
      await wait(everyMs, undefined, { signal: store.closed }).catch(() => undefined);
    }
    if (!this.#options.signal.aborted) throw store.closed.reason;
  }

  #say(news: Partial<KeptStatus>): void {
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
    console.log(`${new Date().toISOString()} ${this.#room}: ${line}`);
  }
}
