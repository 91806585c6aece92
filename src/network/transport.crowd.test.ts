/** Links of tabs in a crowd. The rooms are those of the real server; sockets and connections are made up. */
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { TransportPort } from '../api/ports.ts';
import { type Delivery, Rooms } from '../server/rooms.ts';
import { parseClientMessage } from '../wire/signaling/client-messages.ts';
import { cut, heal, network } from './room.fixture.ts';
import { FakeChannel } from './signaling/channel.fixture.ts';
import { LinkTransport } from './transport.ts';

vi.mock('./webrtc/connection.ts', async () => {
  const { roomConnections } = await import('./room.fixture.ts');
  return { connectionsOf: () => roomConnections };
});

const many = 1000;
const newRooms = (): Rooms<HallSocket> =>
  new Rooms<HallSocket>({
    rooms: many,
    peersPerRoom: many,
    crowdedAbove: 12,
    keptMs: many,
    keptIds: many,
    roomJoinsPerSecond: many,
    roomJoinBurst: many,
  });
let rooms = newRooms();

class HallSocket extends EventTarget {
  readyState = 0;

  constructor() {
    super();
    setTimeout(() => {
      this.readyState = 1;
      this.dispatchEvent(new Event('open'));
    }, 10);
  }

  send(text: string): void {
    const message = parseClientMessage(text);
    const now = performance.now();
    if (message?.type === 'join') {
      const { room, id, instance, token, isMember = true } = message;
      const joined = rooms.join(this, room, { peer: { id, instance }, proof: token, isMember }, now);
      if (!joined.ok) throw new Error(joined.why);
      deliver(joined.deliveries);
      joined.replaced?.close();
    } else if (message?.type === 'ping') {
      deliver([{ to: this, message: { type: 'pong' } }]);
      if (message.isMember !== undefined) deliver(rooms.setMembership(this, message.isMember));
    } else if (message?.type === 'signal') {
      const delivery = rooms.relay(this, message.to, message.payload);
      if (delivery) deliver([delivery]);
    }
  }

  close(): void {
    this.readyState = 3;
    deliver(rooms.leave(this, performance.now()));
  }
}

function deliver(deliveries: readonly Delivery<HallSocket>[]): void {
  for (const { to, message } of deliveries) {
    const event = new MessageEvent('message', { data: JSON.stringify(message) });
    setTimeout(() => to.readyState === 1 && to.dispatchEvent(event), 10);
  }
}

const idOf = (at: number): string => `${'abcdefghijklmnopqrstuvwxyz234567'[at]}`.repeat(12);

class Tab {
  readonly id: string;
  readonly transport: TransportPort;
  readonly links = new Set<string>();
  readonly ups: string[] = [];
  readonly goodbyes: string[] = [];
  isIntroduced = false;
  /** The members that a visitor needs. It learns of them by its first link. */
  contacts: readonly string[] = [];

  constructor(at: number) {
    this.id = idOf(at);
    this.transport = new LinkTransport({ signaling: 'ws://127.0.0.1/', room: 'room' });
    this.transport.start(this.id, {
      up: (peer) => {
        this.links.add(peer);
        this.ups.push(peer);
        if (this.contacts.length > 0) this.needs(this.contacts);
      },
      down: (peer, saidGoodbye) => {
        this.links.delete(peer);
        if (saidGoodbye) this.goodbyes.push(peer);
      },
      message: () => true,
      changed: () => {},
    });
    void this.transport.introduced().then(() => {
      this.isIntroduced = true;
    });
  }

  needs(contacts: readonly string[]): void {
    const others = this.linked.filter((peer) => !contacts.includes(peer));
    // As the core does, a visitor keeps a link until it has one that it wants.
    const hangUp = contacts.length > 0 && others.length === this.linked.length ? [] : others;
    this.transport.dial(contacts, { isMember: false, hangUp });
  }

  get linked(): string[] {
    return [...this.links].toSorted();
  }
}

let tabs: Tab[] = [];
function open(count: number): Tab[] {
  const opened = Array.from({ length: count }, (_, at) => new Tab(tabs.length + at));
  tabs.push(...opened);
  return opened;
}

beforeEach(() => {
  vi.useFakeTimers();
  vi.stubGlobal('WebSocket', HallSocket);
  vi.stubGlobal('RTCPeerConnection', class {});
  // Each tab has a browser of its own.
  vi.stubGlobal('BroadcastChannel', undefined);
  rooms = newRooms();
  heal();
});
afterEach(() => {
  for (const { transport } of tabs) transport.stop();
  tabs = [];
  network.links.clear();
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

test('[NET-12] two tabs that need no link stay apart, though both see each other, until one dials', async () => {
  const [a, b, c] = open(3);
  if (!a || !b || !c) throw new Error('three tabs');
  await vi.advanceTimersByTimeAsync(2000);
  expect(a.linked).toEqual([b.id, c.id]);
  a.transport.dial([c.id], { isMember: false, hangUp: [b.id] });
  // The tabs have new sockets meanwhile, whose signaling server names all of them again.
  await vi.advanceTimersByTimeAsync(130_000);
  expect([a.linked, b.linked, a.ups, b.goodbyes]).toEqual([[c.id], [c.id], [b.id, c.id], []]);
  expect(a.transport.unlinked?.()).toEqual([]);
  b.transport.dial([a.id]);
  await vi.advanceTimersByTimeAsync(2000);
  expect([a.linked, b.linked]).toEqual([
    [b.id, c.id],
    [a.id, c.id],
  ]);
});

test('a tab that dials a peer makes the link again that the peer has closed', async () => {
  const [a, b] = open(2);
  if (!a || !b) throw new Error('two tabs');
  await vi.advanceTimersByTimeAsync(2000);
  b.transport.dial([a.id]);
  a.transport.dial([], { isMember: false, hangUp: [b.id] });
  await vi.advanceTimersByTimeAsync(5000);
  expect([a.linked, b.linked, b.ups.length]).toEqual([[b.id], [a.id], 2]);
});

test('a tab without any link takes one with a peer that it did not need before', async () => {
  const [a, b, c] = open(3);
  if (!a || !b || !c) throw new Error('three tabs');
  await vi.advanceTimersByTimeAsync(2000);
  a.transport.dial([c.id], { isMember: false, hangUp: [b.id] });
  await vi.advanceTimersByTimeAsync(2000);
  c.transport.stop();
  await vi.advanceTimersByTimeAsync(10_000);
  expect([a.linked, b.linked]).toEqual([[b.id], [a.id]]);
});

/** Opens a ring of five members, and then so many visitors, one after the other. They learn of their contacts by their first link. */
async function openHall(count: number): Promise<{ members: Tab[]; visitors: Tab[] }> {
  const members = open(5);
  const ids = members.map(({ id }) => id);
  await vi.advanceTimersByTimeAsync(2000);
  for (const { transport } of members) transport.dial(ids, { isMember: true, hangUp: [] });
  const visitors: Tab[] = [];
  for (let at = 0; at < count; at++) {
    const [visitor] = open(1);
    if (!visitor) throw new Error('it was opened');
    visitors.push(visitor);
    visitor.contacts = [...ids, ...ids].slice(at % ids.length).slice(0, 2);
    await vi.advanceTimersByTimeAsync(1000);
  }
  await vi.advanceTimersByTimeAsync(5000);
  return { members, visitors };
}

test.each([
  ['of many browsers', undefined],
  ['of one browser', FakeChannel],
])('[SIG-13] in a crowd, tabs %s link only to those that they dial', async (_, channel) => {
  vi.stubGlobal('BroadcastChannel', channel);
  const { members, visitors } = await openHall(25);
  const ids = members.map(({ id }) => id);
  for (const visitor of visitors.slice(12)) {
    expect([visitor.isIntroduced, visitor.linked.length, visitor.linked.filter((id) => !ids.includes(id))]).toEqual([
      true,
      2,
      [],
    ]);
    expect(visitor.ups.length).toBeLessThanOrEqual(8);
  }
  // The tabs have new sockets meanwhile, with other names in their welcome.
  const before = tabs.map(({ ups }) => ups.length);
  await vi.advanceTimersByTimeAsync(130_000);
  expect(tabs.map(({ ups }) => ups.length)).toEqual(before);
});

test('[SIG-13] members of two rings in one crowd meet', async () => {
  const { members, visitors } = await openHall(15);
  const [one, other] = visitors.slice(-2);
  if (!one || !other) throw new Error('there are visitors');
  for (const tab of [one, other]) {
    tab.contacts = [];
    tab.needs([]);
  }
  one.transport.dial([], { isMember: true, hangUp: [] });
  await vi.advanceTimersByTimeAsync(5000);
  expect(one.linked).toEqual(expect.arrayContaining(members.map(({ id }) => id)));
});

test('[SIG-13] a visitor whose contact is a new page load now links to it again', async () => {
  const { members, visitors } = await openHall(15);
  const [contact] = members;
  const visitor = visitors.findLast(({ linked }) => contact && linked.includes(contact.id));
  if (!contact || !visitor) throw new Error('one of them has it');
  contact.transport.stop();
  await vi.advanceTimersByTimeAsync(3000);
  expect(visitor.linked).not.toContain(contact.id);
  const reloaded = new Tab(0);
  tabs.push(reloaded);
  await vi.advanceTimersByTimeAsync(15_000);
  expect(visitor.linked).toContain(contact.id);
});

test('[CROWD-6] a visitor whose contacts are all gone asks the signaling server for other names', async () => {
  const { members, visitors } = await openHall(20);
  const visitor = visitors.at(-1);
  if (!visitor) throw new Error('there are visitors');
  const gone = members.filter(({ id }) => visitor.linked.includes(id));
  visitor.contacts = [];
  // Its last welcome has named just these two, and the next one is most of a minute away.
  for (const { transport } of gone) transport.stop();
  await vi.advanceTimersByTimeAsync(15_000);
  expect(members.filter((tab) => !gone.includes(tab) && visitor.linked.includes(tab.id))).not.toEqual([]);
});

test('[CROWD-13] a newcomer that reaches none of the named members asks for other names', async () => {
  const { members } = await openHall(20);
  const [newcomer] = open(1);
  if (!newcomer) throw new Error('one tab');
  await vi.advanceTimersByTimeAsync(25);
  const named = new Set(newcomer.transport.unlinked?.());
  cut((...pair) => !pair.includes(newcomer.id) || !pair.some((id) => named.has(id)), 'there');
  await vi.advanceTimersByTimeAsync(10_000);
  expect([named.size, newcomer.linked]).toEqual([2, []]);
  await vi.advanceTimersByTimeAsync(20_000);
  expect(members.filter(({ id }) => newcomer.linked.includes(id))).not.toEqual([]);
});
