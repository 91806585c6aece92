/**
 * A page with one browser profile, for stores with the browser's own edges. The signaling server welcomes each page to an
 * empty room.
 */
import { protocol } from '../wire/version.ts';
import 'fake-indexeddb/auto';
import { afterEach, beforeEach, vi } from 'vitest';
import { FakeChannel } from '../network/signaling/channel.fixture.ts';
import { FakeLocks, fakeStorage } from './identity/profile.fixture.ts';

export const signaling = 'ws://127.0.0.1/';

/** The page's open sockets and workers, and the rooms that it joined, in order, with their tokens. */
export const edges = { sockets: 0, workers: 0, joined: [] as string[], tokens: [] as string[] };

/** Fields that a test adds to the server's welcome. */
export const server = { welcome: {} };

class FakeSocket extends EventTarget {
  static readonly OPEN = 1;
  readyState = 0;

  constructor() {
    super();
    edges.sockets++;
    setTimeout(() => {
      if (this.readyState === 3) return;
      this.readyState = 1;
      this.dispatchEvent(new Event('open'));
    });
  }

  send(text: string): void {
    const said: { type: string; room: string; token: string } = JSON.parse(text);
    if (said.type !== 'join') return;
    edges.joined.push(said.room);
    edges.tokens.push(said.token);
    const welcome = JSON.stringify({ type: 'welcome', protocol, peers: [], ...server.welcome });
    setTimeout(() => this.dispatchEvent(new MessageEvent('message', { data: welcome })));
  }

  close(): void {
    if (this.readyState !== 3) edges.sockets--;
    this.readyState = 3;
  }
}

class FakeWorker extends EventTarget {
  constructor() {
    super();
    edges.workers++;
  }
  postMessage(): void {}
  terminate(): void {
    edges.workers--;
  }
}

/** No other tab gets its messages. */
class SilentChannel extends FakeChannel {
  override postMessage(): void {}
}

beforeEach(() => {
  Object.assign(edges, { sockets: 0, workers: 0, joined: [], tokens: [] });
  server.welcome = {};
  vi.stubGlobal('navigator', { locks: new FakeLocks() });
  vi.stubGlobal('Worker', FakeWorker);
  vi.stubGlobal('WebSocket', FakeSocket);
  vi.stubGlobal('BroadcastChannel', SilentChannel);
  vi.stubGlobal('RTCPeerConnection', class {});
  vi.stubGlobal('sessionStorage', fakeStorage());
  vi.stubGlobal('localStorage', fakeStorage());
  vi.stubGlobal('document', Object.assign(new EventTarget(), { hidden: false }));
  const page = new EventTarget();
  vi.stubGlobal('addEventListener', page.addEventListener.bind(page));
  vi.stubGlobal('removeEventListener', page.removeEventListener.bind(page));
});

afterEach(() => {
  vi.unstubAllGlobals();
  FakeChannel.all.clear();
});
