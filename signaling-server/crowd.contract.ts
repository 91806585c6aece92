/** [SIG-13] Who hears of whom in a room with many clients, on every host. */

import { expect, test } from 'vitest';
import { joinOf, TestClient } from '../src/server/test-client.ts';
import type { ServerMessage } from '../src/wire/signaling/protocol.ts';
import { protocol } from '../src/wire/version.ts';

const idOf = (at: number): string =>
  `${'abcdefghijklmnopqrstuvwxyz'[Math.floor(at / 26)]}`.repeat(11) + String.fromCharCode(97 + (at % 26));

class Hall {
  readonly clients = new Map<string, TestClient>();
  readonly url: string;

  constructor(url: string) {
    this.url = url;
  }

  /** Joins, and returns the ids in the welcome. */
  async join(id: string, isMember: boolean, instance = 'one'): Promise<{ named: string[]; isPart: boolean }> {
    const client = await TestClient.open(this.url);
    client.say(joinOf({ room: 'hall', id, instance, token: `the token of ${id}`, isMember }));
    const welcome = await client.hear();
    if (welcome.type !== 'welcome') throw new Error(`${welcome.type} instead of a welcome`);
    this.clients.set(id, client);
    return { named: welcome.peers.map((peer) => peer.id), isPart: welcome.isPart === true };
  }

  client(id: string): TestClient {
    const client = this.clients.get(id);
    if (client === undefined) throw new Error(`${id} has not joined`);
    return client;
  }

  /** The messages that the client has heard until now, without the final pong. */
  async heard(id: string): Promise<string[]> {
    const client = this.client(id);
    // Not the heartbeat's exact text, which a Worker's runtime answers without the room logic.
    client.raw('{ "type": "ping" }');
    const heard: ServerMessage[] = [];
    for (let last = await client.hear(); last.type !== 'pong'; last = await client.hear()) heard.push(last);
    return heard.map((message) =>
      message.type === 'joined' || message.type === 'left' ? `${message.type} ${message.peer.id}` : message.type,
    );
  }

  /** So many clients, of which the first are members. */
  async fill(count: number, members: number): Promise<void> {
    for (let at = 0; at < count; at++) await this.join(idOf(at), at < members);
    for (const id of this.clients.keys()) await this.heard(id);
  }
}

/** `start` starts a server until the end of the test, and returns its address. */
export function crowdContract(start: () => Promise<string>): void {
  test('up to 12 clients all hear of each other, whether they are members or not', async () => {
    const hall = new Hall(await start());
    await hall.fill(11, 5);
    const last = await hall.join(idOf(11), false);
    expect(last).toEqual({ named: Array.from({ length: 11 }, (_, at) => idOf(at)), isPart: false });
    for (const at of [0, 10]) expect(await hall.heard(idOf(at))).toEqual([`joined ${idOf(11)}`]);
  });

  test('[SIG-13] when a room becomes a crowd, each client is welcomed again, with the names that it needs', async () => {
    const hall = new Hall(await start());
    await hall.fill(12, 5);
    await hall.join(idOf(12), false);
    const [member, visitor] = [await hall.client(idOf(0)).hear(), await hall.client(idOf(11)).hear()];
    expect(member).toMatchObject({
      type: 'welcome',
      protocol,
      isPart: true,
      peers: [1, 2, 3, 4].map((at) => ({ id: idOf(at) })),
    });
    expect(visitor.type === 'welcome' && [visitor.isPart, visitor.peers.length]).toEqual([true, 2]);
  });

  test('[SIG-13] a newcomer in a crowd gets the names of two members, who take turns, and nobody else hears of it', async () => {
    const hall = new Hall(await start());
    await hall.fill(20, 8);
    const counts = new Map<string, number>();
    for (let at = 20; at < 44; at++) {
      const { named, isPart } = await hall.join(idOf(at), false);
      expect([named.length, isPart]).toEqual([2, true]);
      for (const id of named) counts.set(id, (counts.get(id) ?? 0) + 1);
    }
    expect([...counts].toSorted()).toEqual(Array.from({ length: 8 }, (_, at) => [idOf(at), 6]));
    for (const id of hall.clients.keys()) expect(await hall.heard(id)).toEqual([]);
  });

  test('[RELAY-11] each newcomer in a crowd gets the name of the kept node, and of one other member in turn', async () => {
    const hall = new Hall(await start());
    await hall.fill(20, 4);
    const kept = await TestClient.open(hall.url);
    kept.say(joinOf({ room: 'hall', id: idOf(20), instance: 'one', isMember: true, isKept: true }));
    await kept.hear();
    const others: string[] = [];
    for (let at = 21; at < 25; at++) {
      const [first, ...rest] = (await hall.join(idOf(at), false)).named;
      expect(first).toBe(idOf(20));
      others.push(...rest);
    }
    expect(others.toSorted()).toEqual([0, 1, 2, 3].map(idOf));
  });

  test('a newcomer in a crowd gets names of other clients only if there is no member', async () => {
    const hall = new Hall(await start());
    await hall.fill(17, 1);
    expect((await hall.join(idOf(17), false)).named).toEqual([idOf(0)]);
    hall.client(idOf(0)).say({ type: 'ping', isMember: false });
    await hall.client(idOf(0)).hear();
    expect((await hall.join(idOf(18), false)).named).toHaveLength(2);
  });

  test('[SIG-13] members of a crowd hear of each other when they join, leave, or become members', async () => {
    const hall = new Hall(await start());
    await hall.fill(20, 5);
    const members = [0, 1, 2, 3, 4].map(idOf);
    expect((await hall.join(idOf(20), true)).named).toEqual(members);
    expect(await hall.heard(idOf(0))).toEqual([`joined ${idOf(20)}`]);
    hall.client(idOf(19)).say({ type: 'ping', isMember: true });
    expect(await hall.client(idOf(19)).hear()).toEqual({ type: 'pong' });
    expect(await hall.heard(idOf(19))).toEqual([...members, idOf(20)].map((id) => `joined ${id}`));
    expect(await hall.heard(idOf(0))).toEqual([`joined ${idOf(19)}`]);
    hall.client(idOf(20)).socket.close();
    expect(await hall.client(idOf(0)).hear()).toMatchObject({ type: 'left', peer: { id: idOf(20) } });
    expect(await hall.heard(idOf(10))).toEqual([]);
  });

  test('a client whose join says that it has become a member is known as one', async () => {
    const hall = new Hall(await start());
    await hall.fill(20, 5);
    await hall.join(idOf(19), true);
    expect(await hall.heard(idOf(19))).toHaveLength(5);
    expect(await hall.heard(idOf(0))).toEqual([`joined ${idOf(19)}`]);
  });

  test('signals reach each client of a crowd, and their sender hears if one has left', async () => {
    const hall = new Hall(await start());
    await hall.fill(20, 5);
    const payload = { toInstance: 'one', attempt: '1', data: '' };
    hall.client(idOf(19)).say({ type: 'signal', to: idOf(18), payload });
    expect(await hall.client(idOf(18)).hear()).toMatchObject({ type: 'signal', from: { id: idOf(19) } });
    hall.client(idOf(18)).socket.close();
    await hall.client(idOf(18)).closed();
    hall.client(idOf(19)).say({ type: 'signal', to: idOf(18), payload });
    expect(await hall.heard(idOf(19))).toEqual([`left ${idOf(18)}`]);
  });

  test('300 clients of one address can join within a few seconds', async () => {
    const hall = new Hall(await start());
    await hall.fill(16, 8);
    const joins = Array.from({ length: 284 }, (_, at) => hall.join(idOf(at + 16), false));
    expect(await Promise.all(joins)).toHaveLength(284);
  });
}
