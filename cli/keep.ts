/** `tabring keep`: nodes that stay in their rooms, so that the data outlives all tabs. */
import { hostname } from 'node:os';
import { text as textOf } from 'node:stream/consumers';
import { keptZone } from '../src/core/dynamo/ring/kept.ts';
import { iceServersOfEnvironment, readNetwork } from '../src/node/commands/network.ts';
import { messageOf, printable } from '../src/node/commands/output.ts';
import { linksIn } from '../src/node/invitation.ts';
import { fileOf } from '../src/node/kept/keep-room.ts';
import { loadWebRtc } from '../src/node/webrtc/natives.ts';
import { nodeIdOf } from '../src/runtime/random-id.ts';
import { readArguments, unusedArgument } from './arguments.ts';
import { KeptRoom } from './kept-room.ts';
import { dataFolder } from './kept-status.ts';
import { onShutdown } from './shutdown.ts';

export const help = `Usage: tabring keep [LINK …] [--data DIR] [--weight N] [--udp-port PORT] [--app NAME] [--signaling URL]

Runs a node in the room of each invitation LINK. The node stores all of the room's data, which stays
available when every tab is closed. For a sealed room, use the link from "tabring keeper-link".

  --data DIR        the data folder. Default: TABRING_DATA, or ${dataFolder()}
  --weight N        the node's share of the ring, from 0.1 to 100 (a tab has 1). It stores all keys
                    at any weight
  --udp-port PORT   one UDP port for all connections, or a range such as 50000-50200 with one port per
                    connection. Open it in the firewall. Default: any free port
  --app NAME        the "app" option that your application passes to openStore, if any
  --signaling URL   the signaling server, if it is not on the page's host

Other users of this machine may see command-line arguments. To hide a link, pass it in TABRING_LINK
or on standard input.

Environment variables:
  TABRING_ICE_SERVERS      STUN and TURN servers, as JSON in the format of openStore's "iceServers".
                           Default: those that the signaling server announces
  TABRING_PUBLIC_ADDRESS   the public address, if this machine is behind a NAT (most clouds)
  TABRING_UDP_HOST         bind UDP to one address`;

const options = {
  data: { type: 'string' },
  weight: { type: 'string' },
  'udp-port': { type: 'string' },
  app: { type: 'string' },
  signaling: { type: 'string' },
} as const;

export async function run(args: readonly string[]): Promise<void> {
  const { values, positionals } = readArguments({ args: [...args], options, allowPositionals: true });
  const { udpPorts, udpHost, publicAddress } = await readNetwork(values['udp-port'], process.env);
  const links = await givenLinks(positionals);
  // If another user lists the processes, this title is shown in place of the links.
  process.title = 'tabring keep';
  // Tabs reach this node only by WebRTC.
  await loadWebRtc();
  const ending = new AbortController();
  const shared = {
    folder: dataFolder(values.data),
    // Nodes of one machine fail together.
    zone: keptZone(nodeIdOf(hostname())),
    signal: ending.signal,
    ...(values.weight !== undefined && { weight: Number(values.weight) }),
    udpPorts,
    udpHost,
    publicAddress,
    ...(values.app !== undefined && { app: values.app }),
    ...(values.signaling !== undefined && { signaling: values.signaling }),
    ...iceServersOfEnvironment(),
  };
  const rooms = new Map(links.map((link) => [fileOf(link, shared), link]));
  const filesInUse = [...rooms.keys()];
  const kept = [...rooms].map(([file, link]) => new KeptRoom(file, link, { ...shared, filesInUse }).run());
  const end = (): Promise<unknown> => {
    ending.abort();
    return Promise.allSettled(kept);
  };
  onShutdown(end, { outlivesScript: true });
  try {
    await Promise.all(kept);
  } catch (error) {
    // If one of several rooms cannot be opened, the command ends, so that its user hears of it at once.
    await end();
    console.error(printable(`tabring: ${messageOf(error)}`));
    process.exit(1);
  }
}

/** The links of the arguments, else of the environment, else of standard input. */
async function givenLinks(positionals: readonly string[]): Promise<string[]> {
  const hasRoom = (argument: string): boolean => /#|%(25)*23/.test(argument);
  const stray = positionals.find((argument) => !hasRoom(argument));
  // If no argument names a room, the error for a damaged link says more.
  if (stray !== undefined && positionals.some(hasRoom))
    throw unusedArgument(stray, 'it is not a complete link. Put --data before a folder');
  if (positionals.length > 0) return positionals.flatMap(linksIn);
  const text = process.env.TABRING_LINK || (await standardInput());
  if (text.trim() === '')
    throw new Error('there is no link: give an invitation as an argument, in TABRING_LINK, or on standard input');
  return linksIn(text);
}

function standardInput(): Promise<string> {
  if (process.stdin.isTTY) console.error('Paste the invitation link, press Enter, then Ctrl+D:');
  return textOf(process.stdin);
}
