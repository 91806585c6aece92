/** The globals of a service worker. TypeScript cannot have its own types for them beside those of a page. */

export interface LastingEvent {
  readonly type: string;
  waitUntil(work: Promise<unknown>): void;
}

export interface FetchEvent extends LastingEvent {
  readonly request: Request;
  readonly clientId: string;
  /** The page or worker that this request starts, or ''. */
  readonly resultingClientId: string;
  respondWith(response: Response | Promise<Response>): void;
}

interface Client {
  readonly id: string;
  postMessage(message: unknown): void;
}

interface Events {
  install: LastingEvent;
  activate: LastingEvent;
  fetch: FetchEvent;
  message: LastingEvent & { readonly data: unknown; readonly source: Client };
}

declare const self: {
  readonly location: { readonly href: string };
  readonly registration: ServiceWorkerRegistration;
  readonly clients: {
    matchAll(options: { type: 'all'; includeUncontrolled?: boolean }): Promise<Client[]>;
    claim(): Promise<void>;
  };
  skipWaiting(): Promise<void>;
  addEventListener<Type extends keyof Events>(type: Type, listener: (event: Events[Type]) => void): void;
};

export const worker = self;
export const { scope } = worker.registration;
