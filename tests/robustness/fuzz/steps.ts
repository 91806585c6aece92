/**
 * Sends up to 20 messages to a member of a ring of three, while its clients wait for answers. No step throws, the peers
 * accept all messages of the node, and each client gets an answer ([VER-8], [NET-3]).
 */
import * as fc from 'fast-check';
import type { ClientRequest } from '../../../src/core/client-requests.ts';
import { defaultOptions } from '../../../src/core/config.ts';
import { nothing } from '../../../src/core/dynamo/version/state.ts';
import type { Dot } from '../../../src/core/ids.ts';
import type { Message } from '../../../src/core/message.ts';
import { RingNode } from '../../../src/core/node.ts';
import type { Input, Ready } from '../../../src/core/ready.ts';
import { isAnswer } from '../../../src/core/step/calls.ts';
import type { Found } from '../../../src/core/storage.ts';
import { decode, encode } from '../../../src/wire/codec.ts';
import { wrong } from './mutations.ts';
import { type Target, targetOf } from './property.ts';
import { edges, packed, samples } from './wire.ts';

const self = 'aaaaaaaaaaaa';
const peer = 'bbbbbbbbbbbb';
const other = 'cccccccccccc';
const key = 'k';
const joinOf = (node: string, at: number) =>
  ({
    stamp: [at, self],
    kind: 'join',
    node,
    weight: 1,
    zone: node,
  }) as const;
const history = [
  {
    stamp: [1, self],
    kind: 'found',
    partitions: 8,
    n: 3,
    r: 2,
    w: 2,
  } as const,
  ...[self, peer, other].map((node, at) => joinOf(node, at + 2)),
];
const put = {
  kind: 'put',
  key,
  value: new Uint8Array(3),
  deleted: false,
  context: nothing,
} as const;
const requests: readonly ClientRequest[] = [
  { kind: 'get', key, r: 0, session: nothing },
  { ...put, w: 0, time: 0 },
  { kind: 'inspect', key, values: true },
];

interface Step {
  readonly from: string;
  readonly message: unknown;
  /** Whether the message names the key of the clients, and the id of the node's last question. */
  readonly isAimed: boolean;
  readonly ms: number;
  /** Whether the disk accepts the writes. */
  readonly isTaken: boolean;
}

const steps: fc.Arbitrary<readonly Step[]> = fc.array(
  fc.record({
    from: fc.constantFrom(peer, other),
    message: fc.oneof(fc.constantFrom(...samples), wrong(samples, edges)),
    isAimed: fc.boolean(),
    ms: fc.constantFrom(0, 1, 300, 6000),
    isTaken: fc.boolean(),
  }),
  { maxLength: 20 },
);

/** A node with two peers, some clients, and a disk that has no values. */
class NodeUnderTest {
  readonly #node = new RingNode({ ...defaultOptions, self, seed: 1 });
  readonly #answered = new Set<number>();
  #now = 0;
  #asked = 0;

  constructor() {
    this.#step({ type: 'opened', opened: { storeId: 'dddddddddddd', epoch: 1, history, entries: [] } });
    for (const each of [peer, other]) this.#step({ type: 'peer-up', peer: each });
    for (const [id, request] of requests.entries()) this.#step({ type: 'request', id, request });
  }

  take({ from, message, isAimed, ms, isTaken }: Step): void {
    const bytes = packed(isAimed ? aimed(message, { key, id: this.#asked }) : message);
    const came = bytes && decode(bytes);
    if (came === undefined || came.type === 'rejected') return;
    this.#now += ms;
    this.#step({ type: 'message', from, message: came }, isTaken);
  }

  /** Checks that each client has an answer after a minute without further messages. */
  end(): void {
    for (let seconds = 0; seconds < 60 && this.#answered.size < requests.length; seconds++) {
      this.#now += 1000;
      this.#step({ type: 'wake' });
    }
    if (this.#answered.size < requests.length) throw new Error('a client has no answer after a minute');
  }

  #step(input: Input, isTaken = true): void {
    const inputs = [input];
    for (let next = inputs.shift(); next; next = inputs.shift()) {
      const ready = this.#node.step(this.#now, next);
      inputs.push(...this.#perform(ready, isTaken));
    }
  }

  #perform({ writes, reads, sends, replies }: Ready, isTaken: boolean): Input[] {
    for (const { id } of replies) this.#answered.add(id);
    for (const { to, message } of sends) if (to !== self) this.#say(message);
    return [
      ...(writes ? [{ type: isTaken ? 'written' : 'write-failed', id: writes.id } as const] : []),
      ...reads.map(({ id, dots }) => ({ type: 'read', id, found: lostOf(dots) }) as const),
    ];
  }

  #say(message: Message): void {
    if (decode(encode(message)).type === 'rejected') throw new Error(`no peer accepts this '${message.type}'`);
    if ('id' in message && !isAnswer(message)) this.#asked = message.id;
  }
}

const lostOf = (dots: readonly Dot[]): Found => ({ entry: undefined, values: dots.map(() => undefined) });

function aimed(message: unknown, about: object): unknown {
  const of = Object(message);
  return { ...of, ...Object.fromEntries(Object.entries(about).filter(([name]) => name in of)) };
}

export const nodeSteps: Target = targetOf('steps', steps, async () => ({
  check(all) {
    const node = new NodeUnderTest();
    for (const step of all) node.take(step);
    node.end();
  },
}));
