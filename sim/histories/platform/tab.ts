/** A tab: its globals, and the events of its life. */
import { sleep } from './clock.ts';
import type { ConnectionState } from './connection.ts';
import { type Device, TabChannel, WebStorage } from './device.ts';
import type { tabGlobals } from './globals.ts';
import { emit, Program } from './program.ts';
import { Description, PeerConnection } from './web-rtc.ts';
import { TabSocket } from './web-socket.ts';

/** In ms. How long a page still runs after `pagehide`. */
const closingMs = 5;

export class Tab extends Program {
  readonly device: Device;
  address: string;
  onAddress = (_before: string): void => undefined;
  readonly #window = new EventTarget();
  readonly #document = Object.assign(new EventTarget(), { hidden: false, visibilityState: 'visible' });

  constructor(name: string, device: Device, address: string) {
    super(name, device);
    this.device = device;
    this.address = address;
    const { connection, locks, localStorage, indexedDB } = device;
    const location = new URL(address);
    const navigator = { locks, userAgent: '', onLine: connection.state !== 'offline' };
    const replaceState = (_state: unknown, _title: string, to: string): void => {
      location.href = new URL(to, location).href;
      device.lastAddress = location.href;
      const before = this.address;
      this.address = location.href;
      if (before !== this.address) this.onAddress(before);
    };
    this.globals = {
      addEventListener: this.#window.addEventListener.bind(this.#window),
      removeEventListener: this.#window.removeEventListener.bind(this.#window),
      dispatchEvent: this.#window.dispatchEvent.bind(this.#window),
      document: this.#document,
      navigator,
      location,
      history: { state: null, replaceState },
      localStorage,
      sessionStorage: new WebStorage(),
      indexedDB,
      BroadcastChannel: TabChannel,
      WebSocket: TabSocket,
      RTCPeerConnection: PeerConnection,
      RTCSessionDescription: Description,
      RTCIceCandidate: Object,
    } satisfies Record<(typeof tabGlobals)[number], unknown>;

    const follow = (before: ConnectionState): void => {
      navigator.onLine = connection.state !== 'offline';
      const type = navigator.onLine ? 'online' : 'offline';
      if (before === 'offline' || !navigator.onLine) this.after(0, () => emit(this.#window, type));
    };
    connection.listeners.add(follow);
    this.atEnd(() => connection.listeners.delete(follow));
  }

  /** The page stops at once. Only Chromium announces that with the event `freeze`, and a page may not even learn that it is hidden. */
  override freeze({ isAnnounced = true, isHidden = true } = {}): void {
    if (this.state !== 'running') return;
    if (isHidden) this.#hide(true);
    if (isAnnounced) this.#tell('freeze');
    super.freeze();
  }

  override resume(): void {
    if (this.state !== 'frozen') return;
    super.resume();
    this.#tell('resume');
    this.#hide(false);
  }

  /** The user turns to another tab. */
  hide(): void {
    this.#hide(true);
  }

  /** As by the user, who is asked no question. */
  async close(): Promise<void> {
    this.#hide(true);
    this.step(() => emit(this.#window, 'pagehide', { persisted: false }));
    await sleep(closingMs);
    this.kill();
  }

  #hide(hidden: boolean): void {
    Object.assign(this.#document, { hidden, visibilityState: hidden ? 'hidden' : 'visible' });
    this.#tell('visibilitychange');
  }

  #tell(type: string): void {
    for (const target of [this.#window, this.#document]) this.step(() => emit(target, type));
  }
}
