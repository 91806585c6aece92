/** A page that holds one WebRTC transport and tells the test what it does. */
import { LinkTransport } from '../../../src/network/transport.ts';
import { Station, transportContract } from '../../../src/testing/transport.contract.ts';
import { keepLinks } from '../page-scripts.ts';

keepLinks();

/** The server of the page, or another one that its address names. */
const signaling = new URLSearchParams(location.search).get('signaling') ?? `ws://${location.host}/`;
const { channels, connections } = links;

async function until(what: string, condition: () => boolean): Promise<void> {
  const deadline = performance.now() + 30_000;
  while (!condition()) {
    if (performance.now() > deadline) throw new Error(`never: ${what}`);
    await new Promise((resolve) => setTimeout(resolve, 2));
  }
}

let room = '';
let station: Station | undefined;
let startedAt = 0;
let askedForServers = 0;

function started(): Station {
  if (station === undefined) throw new Error('not started');
  return station;
}

/** A receiver rejects a message that begins with this byte. */
const malformed = 2;

const harnessOfPage = {
  /** With `turn`, links can only go through that relay. 'signaling': the relay that the signaling server names. */
  start(inRoom: string, id: string, dial: string[] = [], turn?: RTCIceServer | 'signaling'): void {
    room = inRoom;
    startedAt = performance.now();
    const iceServers = () => {
      askedForServers += 1;
      return typeof turn === 'object' ? [turn] : [];
    };
    const own = typeof turn === 'object' ? { iceServers } : {};
    const ice = turn && ({ ...own, iceTransportPolicy: 'relay' } as const);
    station = new Station(new LinkTransport({ signaling, room, token: () => `the token of ${id}`, ...ice }), id);
    station.onMessage = (_, bytes) => bytes[0] !== malformed;
    station.transport.dial(dial);
  },
  askedForServers: () => askedForServers,
  /** The kinds of the two candidates of each open connection. */
  async pairs(): Promise<string[][]> {
    const open = connections.filter(({ connectionState }) => connectionState === 'connected');
    const all = open.map(async (connection) => {
      const stats = new Map<string, { type: string; nominated?: boolean; state?: string } & Record<string, string>>();
      (await connection.getStats()).forEach((each, id) => void stats.set(id, each));
      const pair = [...stats.values()].find(({ type, nominated }) => type === 'candidate-pair' && nominated);
      return [pair?.localCandidateId, pair?.remoteCandidateId].map((id) => stats.get(id ?? '')?.candidateType ?? '');
    });
    return Promise.all(all);
  },
  introduced: () => started().transport.introduced(),
  dial: (peers: string[]) => started().transport.dial(peers),
  events: () => [...started().events],
  troubles: () => started().transport.troubles?.(),
  links: () => started().transport.links(),
  open: () =>
    started()
      .transport.links()
      .filter(({ state }) => state === 'open').length,
  signaling: () => started().transport.signaling(),
  trouble: () => started().transport.troubles?.().signaling,
  rejected: () => started().transport.rejected(),
  received: () => started().received.map(({ from, bytes }) => ({ from, first: bytes[0] ?? -1, length: bytes.length })),
  cut: (peer: string, direction: 'both' | 'send' | 'receive') => started().transport.cut([peer], direction),
  heal: () => started().transport.heal(),
  stop: () => started().transport.stop(),

  /** Connections of this page that are not closed. */
  alive: () => connections.filter(({ connectionState }) => connectionState !== 'closed').length,
  made: () => connections.length,
  breakChannel: (index: number) => channels[index]?.close(),
  sendRaw(index: number, frames: (number[] | string)[]): void {
    for (const frame of frames) {
      if (typeof frame === 'string') channels[index]?.send(frame);
      else channels[index]?.send(Uint8Array.from(frame));
    }
  },

  send: (peer: string, first: number, length: number, lane: 'control' | 'bulk') =>
    started().transport.send(peer, new Uint8Array(length).with(0, first), lane),

  /** 1,000 numbered messages in each lane and a long one between them; all in one turn. */
  sendMany(peer: string, longBytes: number): void {
    const { transport } = started();
    for (let i = 0; i < 1000; i++) {
      transport.send(peer, Uint8Array.of(100, i >> 8, i & 255), 'bulk');
      if (i === 500) transport.send(peer, new Uint8Array(longBytes).map((_, at) => at % 251).with(0, 102), 'bulk');
      transport.send(peer, Uint8Array.of(101, i >> 8, i & 255), 'control');
    }
  },

  /** Whether what `sendMany` sent is here, whole and in order; undefined while it is not complete. */
  gotMany(longBytes: number): { inOrder: boolean; longIsWhole: boolean } | undefined {
    const of = (first: number) => started().received.filter(({ bytes }) => bytes[0] === first);
    const bulk = of(100);
    const control = of(101);
    const long = of(102);
    if (bulk.length < 1000 || control.length < 1000 || long.length < 1) return undefined;
    const inOrder = [bulk, control].every((lane) =>
      lane.every(({ bytes }, i) => bytes[1] === i >> 8 && bytes[2] === (i & 255)),
    );
    const bytes = long[0]?.bytes ?? new Uint8Array();
    const longIsWhole = bytes.length === longBytes && bytes.every((byte, at) => at === 0 || byte === at % 251);
    return { inOrder, longIsWhole };
  },

  /** Milliseconds from `start` until so many links were open. */
  async connected(count: number): Promise<number> {
    await until(`${count} links`, () => harnessOfPage.open() === count);
    return Math.round(performance.now() - startedAt);
  },

  contractTitles: () => transportContract.map(({ title }) => title),
  async runScenario(title: string, inRoom: string): Promise<void> {
    const made: { stop(): void }[] = [];
    const scenario = transportContract.find((other) => other.title === title);
    try {
      await scenario?.run({
        until,
        transport() {
          const transport = new LinkTransport({ signaling, room: inRoom, token: () => 'of a node of this page' });
          made.push(transport);
          return transport;
        },
      });
    } finally {
      for (const transport of made) transport.stop();
    }
  },
};

export type Harness = typeof harnessOfPage;

Object.assign(globalThis, { harness: harnessOfPage });
