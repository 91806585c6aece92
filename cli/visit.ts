/** Shared by `export` and `import`: a visit to the room of an invitation. */

import { iceServersOfEnvironment } from '../src/node/commands/network.ts';
import { openStore, type Store, type WaitsFor } from '../src/node/index.ts';
import { readInvitation } from '../src/node/invitation.ts';
import { isKeeperSecret } from '../src/room/secret/sealed-secret.ts';
import { unusedArgument } from './arguments.ts';
import { outlastingOutages } from './outages.ts';

export const visitHelp = `  --app NAME        the "app" option that your application passes to openStore, if any
  --signaling URL   the signaling server, if it is not on the page's host

Environment variables:
  TABRING_LINK          the link. Use this if other users of the machine can see command-line arguments
  TABRING_ICE_SERVERS   STUN and TURN servers, as JSON in the format of openStore's "iceServers"`;

export const visitOptions = {
  app: { type: 'string' },
  signaling: { type: 'string' },
  prefix: { type: 'string' },
} as const;

const slowMs = 5000;
const waits: Readonly<Record<WaitsFor, string>> = {
  storage: 'this machine',
  introducer: 'the signaling server: check that it is running, and that the link is right',
  ring: 'the other nodes of the room',
};

/** A damaged link counts, too. The name of a file may have a `#` too, as in `backup#2.jsonl`. */
const looksLikeLink = (argument: string): boolean => /:\/\/|(#|%(25)*23)(\s|%20)*(\/|%(25)*2F|r\/)/i.test(argument);

/** The link is the argument that looks like one, else that of TABRING_LINK, else the first argument. */
export function linkAndFiles(positionals: readonly string[]): { link: string | undefined; files: string[] } {
  const [named, further] = positionals.filter(looksLikeLink);
  if (further !== undefined) throw unusedArgument(further, 'this command takes only one link');
  const link = named ?? (process.env.TABRING_LINK || positionals[0]);
  return { link, files: positionals.filter((each) => each !== link) };
}

/** Opens a visitor, calls `use` with it, and ends the process. */
export async function visit(
  link: string,
  { app, signaling }: { app?: string; signaling?: string },
  use: (store: Store<Uint8Array>) => Promise<void>,
): Promise<void> {
  if (isKeeperSecret(readInvitation(link).secret))
    throw new Error("this is a keeper's link, which cannot read or write values: give the room's whole link");
  // If another user lists the processes, this title is shown in place of the link.
  process.title = 'tabring';
  const room = {
    ...(app !== undefined && { app }),
    ...(signaling !== undefined && { signaling }),
    ...iceServersOfEnvironment(),
  };
  let awaited = waits.storage;
  const slow = setTimeout(() => console.error(`Still waiting for ${awaited}.`), slowMs);
  const onWaiting = (what: WaitsFor): void => {
    awaited = waits[what];
  };
  try {
    const signalingTimeoutMs = Number.POSITIVE_INFINITY;
    const store = await openStore(link, { ...room, whenAlone: 'reject', signalingTimeoutMs, onWaiting });
    clearTimeout(slow);
    // The report of an import has already named the keys that no other node has taken.
    await use(outlastingOutages(store)).finally(() => store.close().catch(() => undefined));
  } finally {
    // The process need not wait some seconds until all links have closed. But first it prints the rest of its output.
    process.stdout.write('', () => setTimeout(() => process.exit(), 1));
  }
}
