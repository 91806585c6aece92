/** Shared by `export` and `import`: a visit to the room of an invitation, which prints its progress. */
import { text } from 'node:stream/consumers';
import { parseArgs } from 'node:util';
import type { Store, WaitsFor } from '../src/index.ts';
import { openNode } from '../src/node/open-node.ts';

export const visitHelp = `  --app NAME        the option "app" of your application's openStore, if it has one
  --signaling URL   the signaling server, if it is not where the page is

Other users of this machine may see the arguments of a process: the link can also come from the
variable TABRING_LINK. TABRING_ICE_SERVERS has STUN and TURN servers, in JSON as "iceServers" of
openStore takes them.`;

const string = { type: 'string' } as const;

const slowMs = 5000;
const waits: Readonly<Record<WaitsFor, string>> = {
  storage: 'this machine',
  introducer: 'the signaling server: check that it runs, and that the link is right',
  ring: 'the other nodes of the room',
};

interface Visit {
  readonly store: Store<Uint8Array>;
  readonly files: readonly string[];
  readonly prefix: string | undefined;
}

/** `readsLink`: whether the link may come from standard input. */
export async function visit(
  args: readonly string[],
  readsLink: boolean,
  use: (visit: Visit) => Promise<void>,
): Promise<void> {
  const options = { app: string, signaling: string, prefix: string };
  const { values, positionals } = parseArgs({ args: [...args], options, allowPositionals: true });
  const { TABRING_LINK: fromVariable, TABRING_ICE_SERVERS: iceServers } = process.env;
  // An argument with a # is the link. If there is none, TABRING_LINK has it, or else it is the first argument.
  const given = positionals.find((each) => /#|%23/.test(each)) ?? (fromVariable || positionals[0]);
  if (given === undefined && readsLink && process.stdin.isTTY)
    console.error('Paste the invitation link, press Enter, then Ctrl+D:');
  const link = given ?? (readsLink ? await text(process.stdin) : '');
  process.title = 'tabring';
  const { app, signaling, prefix } = values;
  const room = {
    join: 'visit',
    underQuorum: 'reject',
    ...(app !== undefined && { app }),
    ...(signaling !== undefined && { signaling }),
    ...(iceServers && { iceServers: JSON.parse(iceServers) }),
  } as const;
  let awaited = waits.storage;
  const slow = setTimeout(() => console.error(`Still waiting for ${awaited}.`), slowMs);
  const onWaiting = (what: WaitsFor): void => {
    awaited = waits[what];
  };
  try {
    await using store = await openNode(link, { ...room, onWaiting });
    clearTimeout(slow);
    if (!store.view().links.some(({ state }) => state === 'open'))
      throw new Error('nobody is in this room now: open a tab of it, or keep a node there, and try again');
    await use({ store, files: positionals.filter((each) => each !== link), prefix });
  } finally {
    // The process need not wait some seconds until all links have closed. But first it prints the rest of its output.
    process.stdout.write('', () => setTimeout(() => process.exit(), 1));
  }
}

/** Prints the progress on standard error: in one line of a terminal, else every ten seconds. */
export function progress(): (line: string) => void {
  const { isTTY } = process.stderr;
  let saidAt = isTTY ? 0 : Date.now();
  return (line) => {
    const now = Date.now();
    if (now - saidAt < (isTTY ? 200 : 10_000)) return;
    saidAt = now;
    process.stderr.write(isTTY ? `\r${line}\u001B[K\r` : `${line}\n`);
  };
}

const number = new Intl.NumberFormat('en');

export const counted = (amount: number, noun: string): string =>
  `${number.format(amount)} ${noun}${amount === 1 ? '' : 's'}`;
