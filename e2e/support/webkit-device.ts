/**
 * A WebKit whose profile outlasts a restart. WebDriver forgets the profile with its session, so the page fetches the test's calls from a
 * proxy in front of its server. The proxy also keeps the page's files, as a service worker would.
 */
import { EventEmitter, once } from 'node:events';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import { type AddressInfo, connect } from 'node:net';
import { type Duplex, pipeline } from 'node:stream';
import { json } from 'node:stream/consumers';
import type { Page } from '@playwright/test';
import { WebKit } from './webkit.ts';

/** Each request brings the outcome of a call, and its response is the next call. */
const steering = `<script type="module">
while (!globalThis.library) await new Promise((resolve) => setTimeout(resolve, 20));
for (let outcome = {}; ; ) {
  const response = await fetch('/next-call', { method: 'POST', body: JSON.stringify(outcome) });
  outcome = await response.text().then(eval).then((value) => ({ value }), (error) => ({ error: String(error) }));
}
</script>`;

export class WebKitDevice implements AsyncDisposable {
  readonly #server: URL;
  readonly #home: string;
  readonly #files = new Map<string, string>();
  readonly #page = new EventEmitter();
  readonly #proxy = createServer((request, response) => {
    this.#answer(request, response).catch(() => response.destroy());
  }).on('upgrade', (request, socket) => this.#passOn(request, socket));
  #browser: WebKit | undefined;
  #nextCall: ServerResponse | undefined;

  /** `home`: an empty folder for the browser's data. */
  constructor(server: string, home: string) {
    this.#server = new URL(server);
    this.#home = home;
  }

  /** Ends the browser without a warning to its page, and starts it at this address of the server. */
  async restart(address: string): Promise<void> {
    await this.#browser?.[Symbol.asyncDispose]();
    if (!this.#proxy.listening) await once(this.#proxy.listen(0, '127.0.0.1'), 'listening');
    const url = new URL(address);
    url.host = `127.0.0.1:${(this.#proxy.address() as AddressInfo).port}`;
    this.#browser = await WebKit.show(url.href, this.#home);
    await once(this.#page, 'outcome');
  }

  /** One call at a time, whose argument and result are JSON. */
  readonly evaluate: Page['evaluate'] = async (work: unknown, argument?: unknown) => {
    this.#nextCall?.end(`(${work})(${JSON.stringify(argument)})`);
    const [{ value, error }] = await once(this.#page, 'outcome');
    if (error !== undefined) throw new Error(error);
    return value;
  };

  async #answer(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const { pathname } = new URL(request.url ?? '', this.#server);
    if (pathname === '/next-call') {
      this.#nextCall = response;
      this.#page.emit('outcome', await json(request));
      return;
    }
    const file = this.#files.get(pathname) ?? (await (await fetch(this.#server.origin + pathname)).text());
    this.#files.set(pathname, file);
    const [type, body] = pathname.endsWith('.js') ? ['text/javascript', file] : ['text/html', file + steering];
    response.writeHead(200, { 'Content-Type': `${type}; charset=utf-8` }).end(body);
  }

  #passOn({ url, headers }: IncomingMessage, socket: Duplex): void {
    const server = connect(Number(this.#server.port), this.#server.hostname);
    const lines = Object.entries(headers).map(([name, value]) => `${name}: ${value}\r\n`);
    server.write(`GET ${url} HTTP/1.1\r\n${lines.join('')}\r\n`);
    pipeline(socket, server, socket, () => undefined);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#browser?.[Symbol.asyncDispose]();
    this.#proxy.close().closeAllConnections();
  }
}
