/** The two ends of a link, in tests. Their connections are made up, and their signals wait until a test delivers them. */
import { afterEach, beforeEach, vi } from 'vitest';
import type { KnownLink } from '../../api/ports.ts';
import type { PeerName, Signal } from '../../wire/signaling/protocol.ts';
import type { Connection, ConnectionEvents } from './connection.ts';
import type { Path } from './link-state.ts';
import { PeerLink } from './peer-link.ts';

export const small: PeerName = { id: 'aaaaaaaaaaaa', instance: 'first' };
export const large: PeerName = { id: 'bbbbbbbbbbbb', instance: 'second' };

/** A link whose negotiation is: offer, answer, open at both ends. Links find each other by the sdp. */
export class FakeConnection implements Connection {
  static readonly all: FakeConnection[] = [];
  readonly sdp = `link ${FakeConnection.all.length}`;
  readonly events: ConnectionEvents;
  readonly seen: string[] = [];
  readonly sent: Uint8Array[] = [];
  closed = false;
  isOpen = false;
  cutWay: KnownLink['cut'];
  other: FakeConnection | undefined;

  constructor(initiator: boolean, events: ConnectionEvents) {
    this.events = events;
    FakeConnection.all.push(this);
    if (initiator) queueMicrotask(() => events.signal({ type: 'offer', sdp: this.sdp }));
  }

  signal(steps: readonly { type: string; sdp?: string }[]): void {
    for (const { type, sdp } of steps) {
      this.seen.push(type);
      this.other = FakeConnection.all.find((link) => link.sdp === sdp);
      if (type === 'offer') this.events.signal({ type: 'answer', sdp: this.sdp });
      if (type !== 'answer' || this.closed || this.other?.closed !== false || this.isOpen) continue;
      for (const end of [this, this.other]) {
        end.isOpen = true;
        end.events.open();
      }
    }
  }

  send(): void {}
  sendPayload(payload: Uint8Array): void {
    this.sent.push(payload);
  }
  cut(direction: KnownLink['cut']): void {
    this.cutWay = direction;
  }
  close(): void {
    this.closed = true;
  }
}

/** One end of the link and what it says and does; posts wait in `posted` until a test delivers them. */
export class Side {
  readonly link: PeerLink;
  readonly self: PeerName;
  readonly log: string[] = [];
  /** For each link that came up, whether earlier attempts had failed. */
  readonly again: boolean[] = [];
  readonly links: FakeConnection[] = [];
  readonly rejected: string[] = [];
  posted: { signal: Signal; paths: readonly Path[] }[] = [];
  paths: readonly Path[] = ['room'];
  mayStart = true;
  isMember = true;
  hasRelay = false;

  constructor(self: PeerName, peer: PeerName) {
    this.self = self;
    this.link = new PeerLink(peer.id, {
      self,
      makeConnection: (initiator, events) => {
        const link = new FakeConnection(initiator, events);
        this.links.push(link);
        return link;
      },
      paths: () => this.paths,
      post: (_, signal, paths) => this.posted.push({ signal, paths }),
      mayStart: () => this.mayStart,
      hasRelay: () => this.hasRelay,
      isMember: () => this.isMember,
      up: (_, again) => {
        this.log.push('up');
        this.again.push(again);
      },
      down: (_, saidGoodbye) => this.log.push(saidGoodbye ? 'goodbye' : 'down'),
      interrupted: () => this.log.push('interrupted'),
      call: () => this.log.push('call'),
      message: () => true,
      payload: () => true,
      unanswered: () => {},
      rejected: (reason) => this.rejected.push(reason),
      changed: () => {},
    });
  }

  get last(): FakeConnection {
    const link = this.links.at(-1);
    if (link === undefined) throw new Error('no link was made');
    return link;
  }

  take(): Signal[] {
    return this.posted.splice(0).map(({ signal }) => signal);
  }

  hear(from: PeerName, signals: readonly Signal[], path: Path = 'room'): void {
    for (const signal of signals) this.link.receive(from, signal, path);
  }
}

/** Delivers all posted messages until both ends are silent. Returns false if they never are. */
export async function exchange(one: Side, other: Side): Promise<boolean> {
  for (let turn = 0; turn < 50; turn++) {
    await Promise.resolve();
    const [ones, others] = [one.take(), other.take()];
    other.hear(one.self, ones);
    one.hear(other.self, others);
    if (turn > 3 && ones.length === 0 && others.length === 0) return true;
  }
  return false;
}

export async function open(): Promise<[Side, Side]> {
  const [a, b] = [new Side(small, large), new Side(large, small)];
  a.link.want(true);
  b.link.want(true);
  await exchange(a, b);
  return [a, b];
}

/** Both ends know each other, and the one with the smaller id has posted its offer. */
export async function offering(): Promise<[Side, Side]> {
  const [a, b] = [new Side(small, large), new Side(large, small)];
  a.link.want(true);
  b.hear(small, [ask(0)]);
  a.hear(large, b.take());
  await Promise.resolve();
  return [a, b];
}

export const ask = (attempt: number, toInstance = ''): Signal => ({ toInstance, attempt: String(attempt), data: '' });
export const offer = (attempt: number): Signal => ({
  toInstance: '',
  attempt: String(attempt),
  data: JSON.stringify([{ type: 'offer', sdp: `offer ${attempt}` }]),
});

beforeEach(() => {
  vi.useFakeTimers();
  vi.spyOn(Math, 'random').mockReturnValue(0.5);
});
afterEach(() => {
  vi.useRealTimers();
  vi.restoreAllMocks();
  FakeConnection.all.length = 0;
});
