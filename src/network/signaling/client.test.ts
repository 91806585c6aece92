import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { closeCodes, heartbeat, joinAgain, serverStops } from '../../wire/signaling/protocol.ts';
import { protocol } from '../../wire/version.ts';
import { stepsMax } from '../links/negotiation-steps.ts';
import { SignalingClient } from './client.ts';
import { ServerAddress } from './server-address.ts';

const self = { id: 'aaaaaaaaaaaa', instance: 'mine' };
const joining = { room: 'room', ...self, token: 'known to nobody', protocol, isMember: false };
const peer = { id: 'bbbbbbbbbbbb', instance: 'theirs' };
const welcome = { type: 'welcome', protocol, peers: [peer] };

class FakeSocket extends EventTarget {
  static readonly OPEN = 1;
  static readonly all: FakeSocket[] = [];
  readyState = 0;
  readonly sent: { type: string; to?: string; payload?: { data: string; attempt: string } }[] = [];

  constructor() {
    super();
    FakeSocket.all.push(this);
  }
  send(text: string): void {
    this.sent.push(JSON.parse(text));
  }
  close(): void {
    this.readyState = 3;
  }
  opens(): void {
    this.readyState = 1;
    this.dispatchEvent(new Event('open'));
  }
  says(message: unknown): void {
    this.dispatchEvent(new MessageEvent('message', { data: JSON.stringify(message) }));
  }
  ends(code = 1006, reason = ''): void {
    this.readyState = 3;
    this.dispatchEvent(Object.assign(new Event('close'), { code, reason }));
  }
  get pings(): number {
    return this.sent.filter(({ type }) => type === 'ping').length;
  }
}

function client(answers = false, isKnown = true) {
  const events = {
    welcome: vi.fn(),
    joined: vi.fn(),
    left: vi.fn(),
    signal: vi.fn(),
    changed: vi.fn(),
    rejected: vi.fn(),
  };
  vi.stubGlobal('fetch', async () => (answers ? { type: 'opaque' } : Promise.reject(new TypeError('nobody there'))));
  const signaling = new SignalingClient(new ServerAddress(new URL('ws://127.0.0.1/')), events);
  if (isKnown) signaling.join(joining);
  return { signaling, events };
}

function last(): FakeSocket {
  const socket = FakeSocket.all.at(-1);
  if (socket === undefined) throw new Error('no socket');
  return socket;
}

function opened() {
  const made = client();
  last().opens();
  last().says(welcome);
  return { ...made, socket: last() };
}

const step = (data: string, attempt = '1') => ({ toInstance: '', attempt, data });

beforeEach(() => {
  vi.useFakeTimers();
  vi.stubGlobal('WebSocket', FakeSocket);
  vi.spyOn(Math, 'random').mockReturnValue(0.5);
  FakeSocket.all.length = 0;
});
afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
  vi.restoreAllMocks();
});

describe('[SIG-1] the signaling client', () => {
  test('joins by name and instance, and is open once it is welcomed', () => {
    const { signaling, events, socket } = opened();
    expect(socket.sent).toEqual([{ type: 'join', ...joining }]);
    expect(signaling.state).toBe('open');
    expect(events.welcome).toHaveBeenCalledExactlyOnceWith([peer], undefined, false);
    socket.says({ type: 'left', peer });
    socket.says({ type: 'joined', peer });
    socket.says({ type: 'signal', from: peer, payload: step('x') });
    expect(events.left).toHaveBeenCalledWith(peer);
    expect(events.joined).toHaveBeenCalledWith(peer);
    expect(events.signal).toHaveBeenCalledWith(peer, step('x'));
  });

  test('joins even if an extension has put a WebSocket without its constants in place of the browser’s', () => {
    vi.stubGlobal('WebSocket', function wrapped(this: unknown) {
      return new FakeSocket();
    });
    const { signaling, socket } = opened();
    expect(socket.sent).toEqual([{ type: 'join', ...joining }]);
    expect(signaling.state).toBe('open');
  });

  test('[SIG-13] says at once that its node has become a member, and joins as one from then on', () => {
    const { signaling } = opened();
    const { sent } = last();
    for (const isMember of [true, true]) signaling.setMember(isMember);
    expect(sent.slice(1)).toEqual([{ type: 'ping', isMember: true }]);
    signaling.redial();
    last().opens();
    expect(last().sent).toEqual([{ type: 'join', ...joining, isMember: true }]);
    signaling.stop();
  });

  test('[SIG-13] says after its welcome that its node has become a member since the join', () => {
    const { signaling } = client();
    last().opens();
    signaling.setMember(true);
    last().says(welcome);
    expect(last().sent.slice(1)).toEqual([{ type: 'ping', isMember: true }]);
  });

  test('[EDGE-3] its heartbeat is the exact text that a Worker answers in its sleep', async () => {
    const { socket } = opened();
    const send = vi.spyOn(socket, 'send');
    await vi.advanceTimersByTimeAsync(10_000);
    expect(send.mock.calls).toEqual([[heartbeat.ping]]);
  });

  test("[EDGE-4] answers the server's ping", () => {
    const { socket, events } = opened();
    socket.says({ type: 'ping' });
    expect(socket.sent.slice(1)).toEqual([{ type: 'pong' }]);
    expect(events.rejected).not.toHaveBeenCalled();
  });

  test.each([
    { renewalMs: 3_600_000, minutes: 60 },
    { renewalMs: 1, minutes: 1 },
    { renewalMs: 2 ** 40, minutes: 720 },
  ])('[EDGE-3] asked to renew its socket after $renewalMs ms, it waits $minutes min', ({ renewalMs, minutes }) => {
    client();
    const socket = last();
    socket.opens();
    socket.says({ ...welcome, renewalMs });
    let seconds = 0;
    for (; last() === socket && seconds < minutes * 60 + 5; seconds += 5) {
      vi.advanceTimersByTime(5000);
      socket.says({ type: 'pong' });
    }
    expect(seconds).toBeGreaterThanOrEqual(minutes * 45);
    expect(seconds).toBeLessThanOrEqual(minutes * 60);
  });

  test.each([
    { linkedFor: 900, from: 600 },
    { linkedFor: 200, from: 200 },
  ])('[SLEEP-3] linked to its keeper for $linkedFor s, it keeps its socket for $from s', ({ linkedFor, from }) => {
    let seconds = 0;
    Object.assign(client().events, { isLinked: () => seconds < linkedFor });
    const socket = last();
    socket.opens();
    socket.says({ ...welcome, keeper: { isKept: true, hasRoom: true } });
    for (; last() === socket && seconds < 900; seconds += 5) {
      vi.advanceTimersByTime(5000);
      socket.says({ type: 'pong' });
    }
    expect(seconds).toBeGreaterThanOrEqual(from);
    expect(seconds).toBeLessThanOrEqual(from + 60);
  });

  test('joins over the open socket once the node is known', () => {
    const { signaling } = client(false, false);
    last().opens();
    expect(last().sent).toEqual([]);
    signaling.join(joining);
    expect(FakeSocket.all.map(({ sent }) => sent)).toEqual([[{ type: 'join', ...joining }]]);
  });

  test('comes back for ever: the first time at once, then at most every 5 s', async () => {
    const { signaling, socket } = opened();
    socket.ends();
    await vi.advanceTimersByTimeAsync(200);
    expect(FakeSocket.all).toHaveLength(2);
    for (let i = 0; i < 30; i++) {
      last().ends();
      expect(signaling.state).toBe('connecting');
      const before = FakeSocket.all.length;
      await vi.advanceTimersByTimeAsync(5000);
      expect(FakeSocket.all).toHaveLength(before + 1);
    }
    last().opens();
    last().says(welcome);
    expect(signaling.state).toBe('open');
  });

  test.each([closeCodes.replaced, closeCodes.taken])(
    '[SIG-4] comes back though another had its place (%d), and joins once that has gone',
    async (code) => {
      const { signaling, socket } = opened();
      socket.ends(code, 'taken');
      for (let waited = 0; waited < 60_000; waited += 100) {
        await vi.advanceTimersByTimeAsync(100);
        if (last().readyState !== 0) continue;
        last().opens();
        last().ends(code, 'taken');
      }
      expect([signaling.state, signaling.refused, signaling.trouble?.reason]).toEqual(['connecting', true, 'taken']);
      expect(FakeSocket.all.length).toBeLessThan(25);
      await vi.advanceTimersByTimeAsync(5000);
      last().opens();
      last().says(welcome);
      expect([signaling.state, signaling.trouble, signaling.refused]).toEqual(['open', undefined, false]);
    },
  );

  test('leaves a server that accepts and does not welcome, and tries again', async () => {
    const { signaling } = client();
    last().opens();
    await vi.advanceTimersByTimeAsync(10_000);
    expect(FakeSocket.all.length).toBe(2);
    expect(FakeSocket.all[0]?.readyState).toBe(3);
    expect(signaling.state).toBe('connecting');
  });

  test.each([1000, 1006])(
    '[SIG-3] does not take a server for a signaling server that ends each connection without a message (%d)',
    async (code) => {
      const { signaling } = client();
      for (let waited = 0; waited < 30_000; waited += 100) {
        await vi.advanceTimersByTimeAsync(100);
        if (last().readyState !== 0) continue;
        last().opens();
        last().ends(code);
      }
      expect([signaling.refused, signaling.trouble?.reason]).toEqual([true, 'silent']);
    },
  );

  test('[SIG-1] comes back less and less often if it is put out as soon as it is let in', async () => {
    client();
    for (let waited = 0; waited < 30_000; waited += 100) {
      await vi.advanceTimersByTimeAsync(100);
      if (last().readyState !== 0) continue;
      last().opens();
      last().says(welcome);
      last().ends(4002);
    }
    expect(FakeSocket.all.length).toBeLessThan(15);
  });

  test('is silent after stop', async () => {
    const { signaling, events, socket } = opened();
    signaling.stop();
    socket.says({ type: 'joined', peer });
    socket.ends();
    await vi.advanceTimersByTimeAsync(60_000);
    expect(events.joined).not.toHaveBeenCalled();
    expect(FakeSocket.all).toHaveLength(1);
  });
});

test('[EDGE-25] a tab that has to join again repeats its last signals, and sends those of the meantime', async () => {
  const { signaling, socket } = opened();
  signaling.send(peer.id, step('', 'old'));
  await vi.advanceTimersByTimeAsync(2000);
  signaling.send(peer.id, step('', 'dropped'));
  socket.ends(1001, joinAgain);
  signaling.send(peer.id, step('', 'meantime'));
  await vi.advanceTimersByTimeAsync(200);
  last().opens();
  last().says(welcome);
  expect(last().sent.flatMap(({ payload }) => payload?.attempt ?? [])).toEqual(['dropped', 'meantime']);
});

test('[SIG-46] a tab tries twice a second for a while after its server has stopped, and then as usual', async () => {
  const { socket } = opened();
  socket.ends(1001, serverStops);
  /** The server refuses each socket. Returns their number. */
  const triesIn = async (ms: number): Promise<number> => {
    const before = FakeSocket.all.length;
    for (let passed = 0; passed < ms; passed += 10) {
      await vi.advanceTimersByTimeAsync(10);
      if (last().readyState === 0) last().ends();
    }
    return FakeSocket.all.length - before;
  };
  expect(await triesIn(10_000)).toBeGreaterThanOrEqual(19);
  expect(await triesIn(30_000)).toBeLessThanOrEqual(9);
});

describe('[EDGE-26] a question about the kept room', () => {
  const request = { app: '', room: 'room' };
  const kept = { ...welcome, keeper: { isKept: true, hasRoom: true } };

  /** The server closes the socket instead of answering. One question is sent before that, and one after it. */
  async function dismissed() {
    const { signaling, socket } = opened();
    socket.says(kept);
    const before = signaling.keeper.ask(request);
    socket.ends(1001, joinAgain);
    const answers = Promise.all([before, signaling.keeper.ask(request)]);
    await vi.advanceTimersByTimeAsync(200);
    return { signaling, answers };
  }

  test('is repeated on the next socket', async () => {
    const { answers } = await dismissed();
    last().opens();
    last().says(kept);
    await vi.advanceTimersByTimeAsync(0);
    for (const sent of last().sent.slice(1)) last().says({ ...sent, type: 'keep-answer', overflows: 7 });
    expect(await answers).toMatchObject([{ overflows: 7 }, { overflows: 7 }]);
  });

  test('does not make the server keep a room that it has deleted meanwhile', async () => {
    const { answers } = await dismissed();
    last().opens();
    last().says({ ...welcome, keeper: { isKept: false, hasRoom: false } });
    expect(await answers).toEqual([undefined, undefined]);
    expect(last().sent).toMatchObject([{ type: 'join' }]);
  });

  test.each(['fails', 'is stopped'])('has no answer if the next socket %s', async (end) => {
    const { signaling, answers } = await dismissed();
    if (end === 'fails') last().ends();
    else signaling.stop();
    expect(await answers).toEqual([undefined, undefined]);
  });
});

describe('[SIG-6] a room that a proxy moves to another server', () => {
  const minute = 60_000;

  test('is followed within a minute, and the old socket stays until the new one is welcomed', async () => {
    const { signaling, events, socket } = opened();
    await vi.advanceTimersByTimeAsync(5000);
    socket.says({ type: 'pong' });
    events.changed.mockClear();
    while (last() === socket) {
      await vi.advanceTimersByTimeAsync(1000);
      if (socket.sent.at(-1)?.type === 'ping') socket.says({ type: 'pong' });
      expect(performance.now()).toBeLessThan(minute);
    }
    last().opens();
    expect(last().sent).toEqual([{ type: 'join', ...joining }]);
    last().says({ type: 'joined', peer });
    expect(events.joined).not.toHaveBeenCalled();
    signaling.send(peer.id, step('[1]'));
    expect(socket.sent.at(-1)?.type).toBe('signal');
    socket.says({ type: 'left', peer });
    expect(events.left).toHaveBeenCalledOnce();

    last().says({ type: 'welcome', protocol, peers: [] });
    expect(events.welcome).toHaveBeenLastCalledWith([], undefined, false);
    signaling.send(peer.id, step('[2]'));
    expect([socket.readyState, last().sent.at(-1)?.type]).toEqual([3, 'signal']);
    expect(events.changed).not.toHaveBeenCalled();
  });

  test.each(['the old socket is closed as replaced', 'the new one is refused', 'the new one hangs'])(
    'does not disturb an open tab: %s',
    async (how) => {
      const { signaling, events, socket } = opened();
      events.changed.mockClear();
      while (last() === socket) {
        await vi.advanceTimersByTimeAsync(1000);
        if (socket.sent.at(-1)?.type === 'ping') socket.says({ type: 'pong' });
      }
      if (how.startsWith('the old')) {
        last().opens();
        socket.ends(closeCodes.replaced, 'replaced');
        last().says(welcome);
      } else if (how.endsWith('refused')) last().ends();
      else last().opens();
      for (let second = 0; second < 20; second++) {
        await vi.advanceTimersByTimeAsync(1000);
        for (const each of FakeSocket.all) if (each.sent.at(-1)?.type === 'ping') each.says({ type: 'pong' });
      }
      const present = how.startsWith('the old') ? last() : socket;
      expect([signaling.state, present.readyState, FakeSocket.all.length]).toEqual(['open', 1, 2]);
      expect([signaling.trouble, events.changed.mock.calls]).toEqual([undefined, []]);
    },
  );

  test('is found at the first try if its server has failed, without an event', async () => {
    const { signaling, events, socket } = opened();
    events.changed.mockClear();
    socket.ends();
    signaling.send(peer.id, step('[1]'));
    await vi.advanceTimersByTimeAsync(200);
    last().opens();
    signaling.send(peer.id, step('[1]'));
    expect(last().sent.map(({ type }) => type)).toEqual(['join']);
    last().says(welcome);
    expect([signaling.state, FakeSocket.all.length, events.changed.mock.calls]).toEqual(['open', 2, []]);
    await vi.advanceTimersByTimeAsync(6000);
    last().ends();
    await vi.advanceTimersByTimeAsync(200);
    last().ends();
    expect(signaling.state).toBe('connecting');
  });
});

test('[NET-3] a text that is no message of the server is counted', () => {
  const { events, socket } = opened();
  socket.says({ type: 'joined' });
  socket.dispatchEvent(new MessageEvent('message', { data: new ArrayBuffer(3) }));
  expect(events.rejected.mock.calls).toEqual([['signaling'], ['signaling']]);
});

test('[SIG-2] many signals keep to the rate of the server, and steps of one attempt travel together', async () => {
  const { signaling, socket } = opened();
  for (let i = 0; i < 100; i++) {
    signaling.send(`peer ${i}`, step('[1]'));
    signaling.send(`peer ${i}`, step('[2]'));
  }
  const data = () => socket.sent.map((message) => message.payload?.data);
  expect(data().length).toBeLessThan(60);
  await vi.advanceTimersByTimeAsync(1000);
  expect(data().length).toBeLessThan(80);
  await vi.advanceTimersByTimeAsync(20_000);
  expect(data()).toContain('[1,2]');
  const steps = data().flatMap((text): number[] => (text === undefined ? [] : JSON.parse(text)));
  expect(steps).toHaveLength(200);
});

test('[SIG-2] too many steps for one signal travel in several, in their order', async () => {
  const { signaling, socket } = opened();
  for (let i = 0; i < 60; i++) signaling.send(`peer ${i}`, step('[1]'));
  for (let i = 0; i < 200; i++) signaling.send(peer.id, step(JSON.stringify([i])));
  await vi.advanceTimersByTimeAsync(20_000);
  const sent = socket.sent
    .filter(({ to }) => to === peer.id)
    .map(({ payload }): number[] => JSON.parse(payload?.data ?? '[]'));
  expect(sent.flat()).toEqual(Array.from({ length: 200 }, (_, i) => i));
  expect(Math.max(...sent.map((steps) => steps.length))).toBe(stepsMax);
});

test('[MEM-27] signals that link a peer do not wait behind mere asks', async () => {
  const { signaling, socket } = opened();
  for (let i = 0; i < 200; i++) signaling.send(`peer ${i}`, step(''));
  signaling.send(peer.id, step('[1]'));
  signaling.send(peer.id, step('[2]', '1'));
  await vi.advanceTimersByTimeAsync(200);
  expect(socket.sent.length).toBeLessThan(60);
  expect(socket.sent.filter(({ to }) => to === peer.id).map(({ payload }) => payload?.data)).toEqual(['[1,2]']);
  await vi.advanceTimersByTimeAsync(20_000);
  expect(socket.sent.filter(({ type }) => type === 'signal')).toHaveLength(201);
});

test('waiting signals of an earlier attempt with the same peer make way for the next one', async () => {
  const { signaling, socket } = opened();
  for (let i = 0; i < 60; i++) signaling.send(`peer ${i}`, step('[1]'));
  for (const attempt of ['1', '2', '3']) signaling.send(peer.id, step('[1]', attempt));
  await vi.advanceTimersByTimeAsync(20_000);
  const attempts = socket.sent.filter(({ to }) => to === peer.id).map(({ payload }) => payload?.attempt);
  expect(attempts).toEqual(['3']);
});

describe('[SIG-3] a socket without a close event', () => {
  /** Time passes, and each ping is answered. */
  async function answeredFor(ms: number, socket = last()): Promise<void> {
    for (let passed = 0; passed < ms; passed += 500) {
      const before = socket.pings;
      await vi.advanceTimersByTimeAsync(500);
      if (socket.pings > before) socket.says({ type: 'pong' });
    }
  }

  test('is asked at a bounded rate, and stays while it answers', async () => {
    const { signaling, events, socket } = opened();
    await answeredFor(600_000);
    expect([signaling.state, socket.readyState, socket.pings]).toEqual(['open', 1, 60]);
    expect(events.rejected).not.toHaveBeenCalled();
  });

  test('is left within 15 s if it is dead, and made again', async () => {
    const { signaling, socket } = opened();
    await answeredFor(30_000);
    await vi.advanceTimersByTimeAsync(15_000);
    expect([signaling.state, socket.readyState, FakeSocket.all.length]).toEqual(['connecting', 3, 2]);
    last().opens();
    last().says(welcome);
    expect(signaling.state).toBe('open');
  });

  test('is left though it still brings messages, if those of this tab do not arrive', async () => {
    opened();
    for (let second = 0; second < 16; second++) {
      last().says({ type: 'joined', peer });
      await vi.advanceTimersByTimeAsync(1000);
    }
    expect(FakeSocket.all).toHaveLength(2);
  });

  test('is asked as soon as the machine has slept', async () => {
    const { socket } = opened();
    await answeredFor(1000);
    vi.setSystemTime(Date.now() + 3_600_000);
    await vi.advanceTimersByTimeAsync(2500);
    expect(socket.pings).toBe(1);
    await vi.advanceTimersByTimeAsync(5000);
    expect(FakeSocket.all).toHaveLength(2);
  });

  test('is asked at once when its user looks at the page, and only once at a time', async () => {
    const { signaling, socket } = opened();
    signaling.check();
    signaling.check();
    expect(socket.pings).toBe(1);
    await vi.advanceTimersByTimeAsync(5000);
    expect(FakeSocket.all).toHaveLength(2);
  });

  test('[NET-20] gets a successor a second after the page has woken, unless it answers', async () => {
    const { signaling, socket } = opened();
    signaling.wake();
    socket.says({ type: 'pong' });
    await vi.advanceTimersByTimeAsync(1000);
    expect(FakeSocket.all).toHaveLength(1);
    signaling.wake();
    await vi.advanceTimersByTimeAsync(1000);
    expect(FakeSocket.all).toHaveLength(2);
  });

  test('stays if a page that stood still hears the answer late', async () => {
    const { signaling, socket } = opened();
    signaling.check();
    // After a stall of the page, each of its timers fires late, and only once.
    vi.advanceTimersToNextTimer();
    socket.says({ type: 'pong' });
    await vi.advanceTimersByTimeAsync(5000);
    expect([signaling.state, FakeSocket.all.length]).toEqual(['open', 1]);
  });

  test('is made at once when its user looks at the page again; a try under way goes on', async () => {
    const { signaling, socket } = opened();
    socket.ends();
    for (let failed = 0; failed < 5; failed++) {
      await vi.advanceTimersByTimeAsync(5000);
      last().ends();
    }
    const { length } = FakeSocket.all;
    signaling.check();
    signaling.check();
    expect(FakeSocket.all).toHaveLength(length + 1);
    last().opens();
    last().says(welcome);
    expect(signaling.state).toBe('open');
  });

  test('is given up at once when the network changes, even while it is being made', () => {
    const { signaling } = opened();
    signaling.redial();
    expect([signaling.state, FakeSocket.all.length]).toEqual(['connecting', 2]);
    signaling.redial();
    expect(FakeSocket.all.map(({ readyState }) => readyState)).toEqual([3, 3, 0]);
    signaling.stop();
    signaling.redial();
    expect([signaling.state, FakeSocket.all.length, vi.getTimerCount()]).toEqual(['closed', 3, 0]);
  });
});

describe('[SIG-3] a signaling server that refuses this tab', () => {
  const refuse: Record<string, () => void> = {
    'closes with a code': () => {
      last().opens();
      last().ends(1008, 'bad frame');
    },
    'has no place in the room': () => {
      last().opens();
      last().ends(closeCodes.busy, 'try again later');
    },
    'takes no socket, though something answers there': () => last().ends(),
  };
  const causes = [
    /refuses this tab \(1008 bad frame\): reload/,
    /cannot admit this tab: the room is full/,
    /TABRING_ORIGINS/,
  ];

  test.each(Object.keys(refuse))('%s: the cause is known, and the client tries again', async (how) => {
    const { signaling, events } = client(true);
    for (let waited = 0; waited < 10_000; waited += 100) {
      if (last().readyState === 0) refuse[how]?.();
      await vi.advanceTimersByTimeAsync(100);
    }
    expect(signaling.refused).toBe(true);
    expect(signaling.trouble?.message).toMatch(causes[Object.keys(refuse).indexOf(how)] ?? /never/);
    expect(events.changed).toHaveBeenCalled();
    const tries = FakeSocket.all.length;
    await vi.advanceTimersByTimeAsync(5000);
    expect(FakeSocket.all.length).toBeGreaterThan(tries);
    last().opens();
    last().says(welcome);
    expect([signaling.state, signaling.trouble, signaling.refused]).toEqual(['open', undefined, false]);
  });

  test('takes sockets, and never answers', async () => {
    const { signaling } = client();
    for (let waited = 0; waited < 30_000; waited += 100) {
      if (last().readyState === 0) last().opens();
      await vi.advanceTimersByTimeAsync(100);
    }
    expect([signaling.refused, signaling.trouble?.reason]).toEqual([true, 'silent']);
  });

  test('is not blamed for a first failure: it may be starting again', async () => {
    const { signaling } = client(true);
    last().ends();
    await vi.advanceTimersByTimeAsync(0);
    expect([signaling.trouble, signaling.refused]).toEqual([undefined, false]);
  });

  test('is told from one that is away, however long', async () => {
    const { signaling } = client(false);
    for (let i = 0; i < 100; i++) {
      last().ends();
      await vi.advanceTimersByTimeAsync(5000);
    }
    expect([signaling.trouble, signaling.refused]).toEqual([undefined, false]);
  });

  test('is named at once if the page’s policy forbids it, with what to add', async () => {
    const page = new EventTarget();
    vi.stubGlobal('addEventListener', page.addEventListener.bind(page));
    const violates = (blockedURI: string, disposition = 'enforce') =>
      page.dispatchEvent(
        Object.assign(new Event('securitypolicyviolation'), {
          effectiveDirective: 'connect-src',
          blockedURI,
          disposition,
        }),
      );
    const { signaling } = client(false, false);
    violates('ws://other.example/');
    violates('ws://127.0.0.1/', 'report');
    await vi.advanceTimersByTimeAsync(0);
    expect(signaling.refused).toBe(false);
    violates('ws://127.0.0.1/');
    await vi.advanceTimersByTimeAsync(0);
    expect([signaling.refused, signaling.trouble?.message]).toEqual([
      true,
      expect.stringMatching(/Content-Security-Policy.*add ws:\/\/127\.0\.0\.1 to its connect-src/),
    ]);
    // It is tried again all the same.
    await vi.advanceTimersByTimeAsync(5000);
    last().opens();
    last().says(welcome);
    expect([signaling.state, signaling.trouble, signaling.refused]).toEqual(['open', undefined, false]);
  });

  test('needs wss if the page came by https', async () => {
    vi.stubGlobal('location', { protocol: 'https:', origin: 'https://page.example' });
    class Forbidden {
      constructor() {
        throw new DOMException('insecure', 'SecurityError');
      }
    }
    vi.stubGlobal('WebSocket', Forbidden);
    const { signaling } = client();
    await vi.advanceTimersByTimeAsync(10_000);
    expect([signaling.refused, signaling.trouble?.message]).toEqual([true, expect.stringMatching('wss://127.0.0.1')]);
  });

  test('does not make the page throw if the browser refuses the socket', async () => {
    class Forbidden {
      static readonly OPEN = 1;
      constructor() {
        throw new DOMException('mixed content', 'SecurityError');
      }
    }
    vi.stubGlobal('WebSocket', Forbidden);
    const { signaling } = client();
    await vi.advanceTimersByTimeAsync(10_000);
    expect([signaling.refused, signaling.trouble?.message]).toEqual([true, expect.stringMatching('mixed content')]);
  });
});

test('[LINK-6] a socket that fails with a link request is made again at once without it, and counts as no failure', () => {
  const { events } = client();
  const otherUse = vi.fn(() => ({ protocols: ['tabring'], takes: () => false }));
  const signaling = new SignalingClient(new ServerAddress(new URL('ws://127.0.0.1/')), { ...events, otherUse });
  last().ends();
  last().opens();
  last().says(welcome);
  expect([signaling.state, otherUse.mock.calls.length, events.changed.mock.calls.length]).toEqual(['open', 1, 1]);
});

test.each([
  ['refuses sockets', true],
  ['is away', false],
])('[KEEP-21] if the server %s, later tries repeat the link request: %s', async (_, answers) => {
  const { signaling: unused, events } = client(answers);
  unused.stop();
  const otherUse = vi.fn(() => ({ protocols: ['tabring'], takes: () => false }));
  const signaling = new SignalingClient(new ServerAddress(new URL('ws://127.0.0.1/')), { ...events, otherUse });
  for (let tries = 0; tries < 3; tries++) {
    last().ends();
    await vi.advanceTimersByTimeAsync(1000);
  }
  signaling.stop();
  expect(otherUse).toHaveBeenCalledTimes(answers ? 2 : 1);
});

test('[RETRY-4] a tab that the server refuses tries ever more rarely, and at once when its user acts', async () => {
  const page = new EventTarget();
  vi.stubGlobal('document', new EventTarget());
  vi.stubGlobal('addEventListener', page.addEventListener.bind(page));
  const { signaling } = client(true);
  const socketsIn = async (seconds: number): Promise<number> => {
    const before = FakeSocket.all.length;
    for (let left = seconds; left > 0; left--) {
      await vi.advanceTimersByTimeAsync(1000);
      if (last().readyState === 0) last().ends();
    }
    return FakeSocket.all.length - before;
  };
  await socketsIn(3000);
  expect([2, 3]).toContain(await socketsIn(600));
  page.dispatchEvent(new Event('pointerdown'));
  expect(last().readyState).toBe(0);
  expect(await socketsIn(30)).toBeGreaterThan(5);
  signaling.stop();
});

test.each([
  ['newer', () => last().ends(closeCodes.newerServer), /has a newer version .* update Tabring here/],
  ['older', () => last().ends(closeCodes.olderServer), /has an older version .* update Tabring on the server/],
  ['older', () => last().says({ type: 'welcome', peers: [peer] }), /has an older version .* on the server/],
])(
  '[SIG-47] beside a server that is %s, a client says which side to update, and tries rarely',
  async (server, refuse, text) => {
    const page = new EventTarget();
    vi.stubGlobal('document', new EventTarget());
    vi.stubGlobal('addEventListener', page.addEventListener.bind(page));
    const { signaling, events } = client();
    for (let seconds = 0; seconds < 1800; seconds++) {
      if (last().readyState === 0) {
        last().opens();
        refuse();
      }
      await vi.advanceTimersByTimeAsync(1000);
      expect([signaling.refused, signaling.serverTrouble]).toEqual([true, server]);
      page.dispatchEvent(new Event('pointerdown'));
      signaling.hurry();
    }
    expect(signaling.trouble?.message).toMatch(text);
    expect(events.welcome).not.toHaveBeenCalled();
    expect(FakeSocket.all.length).toBeLessThan(12);

    await vi.advanceTimersToNextTimerAsync();
    last().opens();
    last().says(welcome);
    expect([signaling.state, signaling.refused, signaling.trouble]).toEqual(['open', false, undefined]);
    signaling.stop();
  },
);
