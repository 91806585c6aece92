/**
 * Introduces the tabs of one browser profile to each other without a server ([SIG-7]), over a BroadcastChannel of the
 * room. Each tab names itself when it comes, and all tabs there answer. Steps travel as they would through the signaling server.
 */
import { type PeerName, parseTabMessage, type Signal, type TabMessage } from '../../wire/signaling/protocol.ts';

export interface TabChannelEvents {
  /** This tab is there, and listens. */
  joined(peer: PeerName): void;
  signal(from: PeerName, payload: Signal): void;
  /** `isAnswered` has become true. */
  answered(): void;
  rejected(reason: string): void;
}

/** In ms. A tab that is busy for longer is met when it answers. */
const answerMs = 200;
/** In ms. A tab whose timer is later than this was frozen, perhaps without an event, and has missed the tabs that came meanwhile. */
const stallMs = 1500;

export class TabChannel {
  /** Undefined if the browser has none: the tabs then meet through the signaling server alone. */
  readonly #channel: BroadcastChannel | undefined;
  readonly #self: PeerName;
  readonly #timer: ReturnType<typeof setTimeout>;
  readonly #stallTimer: ReturnType<typeof setInterval>;
  #ranAt = Date.now();
  /** Whether each tab there has had time to answer. */
  isAnswered = false;

  /** `name`: no other room has it. */
  constructor(name: string, self: PeerName, events: TabChannelEvents) {
    this.#self = self;
    this.#channel = globalThis.BroadcastChannel && new BroadcastChannel(name);
    this.#channel?.addEventListener('message', ({ data }) => {
      const message = parseTabMessage(String(data));
      if (message === undefined) return events.rejected('signaling');
      const { from, to, payload } = message;
      if (to !== undefined && to !== self.id) return;
      events.joined(from);
      if (to === undefined) this.greet(from.id);
      if (payload !== undefined) events.signal(from, payload);
    });
    this.#timer = setTimeout(() => {
      this.isAnswered = true;
      events.answered();
    }, answerMs);
    this.#stallTimer = setInterval(() => this.#greetAfterStall(), stallMs);
    this.#post({});
  }

  #greetAfterStall(): void {
    if (Date.now() - this.#ranAt > 2 * stallMs) this.#post({});
    this.#ranAt = Date.now();
  }

  /** Names this tab to one other, which then asks for a link. */
  greet(to: PeerName['id']): void {
    this.#post({ to });
  }

  send(to: PeerName['id'], payload: Signal): void {
    this.#post({ to, payload });
  }

  /** An open channel would keep the page out of the back/forward cache. */
  stop(): void {
    clearTimeout(this.#timer);
    clearInterval(this.#stallTimer);
    this.#channel?.close();
  }

  #post(message: Omit<TabMessage, 'from'>): void {
    this.#channel?.postMessage(JSON.stringify({ from: this.#self, ...message }));
  }
}
