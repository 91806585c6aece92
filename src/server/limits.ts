/**
 * All bounds of the signaling server ([SIG-2], [SIG-12]). Each has an environment variable: `peersPerRoom` is
 * `TABRING_PEERS_PER_ROOM`. If a value is out of range, the server does not start.
 */
import * as v from '../wire/validation/valibot.ts';

const bound = (standard: number, min: number, max: number) =>
  v.optional(v.pipe(v.number(), v.integer(), v.minValue(min), v.maxValue(max)), standard);

const schema = v.strictObject({
  /** Sockets in all, and from one address. Tabs behind one router share an address; an IPv6 /64 is one address. */
  connections: bound(20_000, 1, 100_000),
  connectionsPerAddress: bound(1_024, 1, 100_000),
  /** Sockets that one address may open, each for one join: per second in the long run, and at once. */
  joinsPerSecond: bound(50, 1, 100_000),
  joinBurst: bound(512, 1, 100_000),
  /**
   * Connections that are no sockets of tabs, in all and from one address. Above that, a silent one is cut. A browser
   * opens up to six for a page, and a class of 300 may share one address ([SIG-12]).
   */
  requests: bound(2_560, 1, 100_000),
  requestsPerAddress: bound(2_048, 1, 100_000),
  /** STUN requests of one address: per second in the long run, and at once. Each link repeats its request every 10 s. */
  stunPerSecond: bound(300, 1, 100_000),
  stunBurst: bound(3_000, 1, 100_000),
  rooms: bound(10_000, 1, 100_000),
  peersPerRoom: bound(500, 2, 1_000),
  /** In a room with more clients, only members of the ring know all others ([SIG-13]). */
  crowdedAbove: bound(12, 4, 1_000),
  /** Joins of one room: per second in the long run, and at once. Each tab joins again every minute. */
  roomJoinsPerSecond: bound(50, 1, 100_000),
  roomJoinBurst: bound(512, 1, 100_000),
  /**
   * How long an id that has left is reserved for the client with its token, and how many ids in all rooms ([SIG-4]).
   */
  keptMs: bound(600_000, 10, 86_400_000),
  keptIds: bound(50_000, 1, 1_000_000),
  /** How long a client has to answer if another one claims its id. */
  answerTimeoutMs: bound(2_000, 10, 4_000),
  /** The longest frame, and the most fragments of a frame. */
  frameBytes: bound(65_536, 1_024, 1_048_576),
  fragments: bound(16, 1, 1_024),
  /** From the upgrade to the first valid `join`. */
  joinTimeoutMs: bound(5_000, 10, 60_000),
  /** The server reads a client no faster than this. Messages above the rate wait. */
  messagesPerSecond: bound(20, 1, 10_000),
  messageBurst: bound(60, 1, 10_000),
  /** Messages of one client that may wait. One more is a flood, and ends the connection. */
  messagesWaiting: bound(256, 0, 10_000),
  /** If a client does not read, and this many bytes are unsent, the server drops it. */
  sendBufferBytes: bound(262_144, 1_024, 16_777_216),
  /** The server reads a socket link to its keeper no faster than this. */
  linkBytesPerSecond: bound(33_554_432, 65_536, 1_073_741_824),
  pingIntervalMs: bound(20_000, 10, 600_000),
  pingMisses: bound(2, 1, 10),
  /**
   * A Worker cannot ping, and drops a client that has sent nothing for this long ([EDGE-4]). A browser may let a hidden
   * tab send only one heartbeat a minute.
   */
  silenceMs: bound(150_000, 10, 86_400_000),
  /** How long a closed client may take to answer the close. */
  closeTimeoutMs: bound(1_000, 10, 60_000),
  /** HTTP: time for the headers, for the whole request, and without a byte in either direction. */
  headersTimeoutMs: bound(5_000, 10, 60_000),
  requestTimeoutMs: bound(10_000, 10, 60_000),
  idleTimeoutMs: bound(10_000, 10, 60_000),
  /**
   * How long a connection stays open for a further request. If a proxy keeps it for longer, the server may close it
   * just as the proxy sends a request, and the proxy answers 502. nginx and ALB keep connections for 60 s, Caddy for 2
   * minutes.
   */
  keepAliveMs: bound(130_000, 10, 3_600_000),
});

export type Limits = Readonly<v.InferOutput<typeof schema>>;

/** The default limits with these changes. Throws a RangeError if one is out of range. */
export function limitsWith(changes: Partial<Limits>): Limits {
  const result = v.safeParse(schema, changes);
  if (result.success) return result.output;
  const reasons = result.issues.map((issue) => {
    const name = v.getDotPath(issue) ?? '';
    return `${name} (${variableName(name)}): ${issue.message}`;
  });
  throw new RangeError(reasons.join('; '));
}

/** Throws a RangeError if a variable is set and is no whole number in range. */
export function limitsFromEnvironment(environment: Readonly<Record<string, string | undefined>>): Limits {
  const changes: Record<string, number> = {};
  for (const name of Object.keys(schema.entries)) {
    const text = environment[variableName(name)];
    if (text) changes[name] = /^\d+$/.test(text) ? Number(text) : Number.NaN;
  }
  return limitsWith(changes);
}

export const variableName = (name: string): string =>
  `TABRING_${name.replace(/[A-Z]/g, (letter) => `_${letter}`).toUpperCase()}`;
