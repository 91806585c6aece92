/** Types of the DOM that the public API uses, written so that a project for Node.js compiles without TypeScript's DOM library. */

/** A STUN or TURN server, as `RTCIceServer`. */
export interface IceServer {
  urls: string | string[];
  username?: string;
  credential?: string;
}

/** A `CustomEvent`. */
export interface EventWith<Detail> extends Event {
  readonly detail: Detail;
  /** @deprecated Only browsers have it. It is here so that a listener can declare its event as a `CustomEvent`. */
  initCustomEvent(type: string, bubbles?: boolean, cancelable?: boolean, detail?: Detail): void;
}

export type Listener = Parameters<EventTarget['addEventListener']>[1];
export type ListenerOptions = Parameters<EventTarget['addEventListener']>[2];
