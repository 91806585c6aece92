/**
 * A WebKitGTK, which has Safari's engine, driven by the WebDriver protocol. It has no WebRTC, and no display is needed: it
 * gets one in memory.
 */
import { type ChildProcess, execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readdirSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { freePort } from './free-port.ts';

const programs = ['WebKitWebDriver', 'Xvfb'];

/** The programs that this machine lacks. */
export const lackingPrograms = (): string[] =>
  programs.filter(
    (name) => !(process.env.PATH ?? '').split(delimiter).some((folder) => existsSync(join(folder, name))),
  );

/** The number of a new display. */
async function displayOf(server: ChildProcess): Promise<string> {
  const [text] = await once(server.stdio[3] ?? server, 'data');
  return `:${String(text).trim()}`;
}

/** The processes that this one has started, directly or not. */
function descendantsOf(ancestor: number): { pid: number; name: string }[] {
  const listing = execFileSync('ps', ['-e', '-o', 'pid=,ppid=,comm='], { encoding: 'utf8' });
  const all = [...listing.matchAll(/(\d+) +(\d+) (.*)/g)].map(([, pid, parent, name = '']) => ({
    pid: Number(pid),
    parent: Number(parent),
    name,
  }));
  const below = (of: number): typeof all =>
    all.filter(({ parent }) => parent === of).flatMap((child) => [child, ...below(child.pid)]);
  return below(ancestor);
}

export class WebKit implements AsyncDisposable {
  readonly #processes: ChildProcess[] = [];
  #session = '';

  static async start(): Promise<WebKit> {
    const browser = new WebKit();
    try {
      await browser.#start();
      return browser;
    } catch (error) {
      await browser[Symbol.asyncDispose]();
      throw error;
    }
  }

  /**
   * Shows the page in a browser without WebDriver, which would end its session with the network process. The page must act by itself.
   * `home`: an empty folder for the browser's data.
   */
  static async show(url: string, home: string): Promise<WebKit> {
    const places = readdirSync('/usr/lib').map((name) => join('/usr/lib', name, 'webkit2gtk-4.1/MiniBrowser'));
    const program = places.find((path) => existsSync(path));
    if (program === undefined) throw new Error("WebKitGTK's MiniBrowser is not below /usr/lib");
    const browser = new WebKit();
    const folders = { HOME: home, XDG_DATA_HOME: home, XDG_CACHE_HOME: home, XDG_CONFIG_HOME: home };
    const env = { ...(await browser.#withDisplay()), ...folders };
    browser.#processes.push(spawn(program, [url], { env, stdio: 'ignore' }));
    return browser;
  }

  /** Starts a display, and returns the environment that names it. */
  async #withDisplay(): Promise<NodeJS.ProcessEnv> {
    const parameters = ['-displayfd', '3', '-screen', '0', '1024x768x24', '-nolisten', 'tcp'];
    const screen = spawn('Xvfb', parameters, { stdio: ['ignore', 'ignore', 'ignore', 'pipe'] });
    this.#processes.push(screen);
    return { ...process.env, DISPLAY: await displayOf(screen) };
  }

  async #start(): Promise<void> {
    const env = await this.#withDisplay();
    const port = await freePort();
    const driver = spawn('WebKitWebDriver', [`--port=${port}`, '--host=127.0.0.1'], { env, stdio: 'ignore' });
    this.#processes.push(driver);
    const url = `http://127.0.0.1:${port}/session`;
    for (let tries = 0; ; tries++) {
      const isUp = await fetch(`${url.slice(0, -'session'.length)}status`).then(
        ({ ok }) => ok,
        () => false,
      );
      if (isUp) break;
      if (tries === 100) throw new Error('WebKitWebDriver does not answer');
      await new Promise((resolve) => setTimeout(resolve, 50));
    }
    this.#session = url;
    const { sessionId } = await this.#call('POST', '', { capabilities: {} });
    this.#session = `${url}/${sessionId}`;
  }

  async #call(method: string, path: string, body?: object) {
    const response = await fetch(this.#session + path, { method, ...(body && { body: JSON.stringify(body) }) });
    const { value } = await response.json();
    if (!response.ok) throw new Error(`${method} ${path}: ${value.error}: ${value.message}`);
    return value;
  }

  goto(url: string): Promise<void> {
    return this.#call('POST', '/url', { url });
  }

  back(): Promise<void> {
    return this.#call('POST', '/back', {});
  }

  /** Opens a new tab, which gets the next calls. Returns the tab before it. */
  async newTab(): Promise<string> {
    const before = await this.#call('GET', '/window');
    const { handle } = await this.#call('POST', '/window/new', { type: 'tab' });
    await this.toTab(handle);
    return before;
  }

  toTab(handle: string): Promise<void> {
    return this.#call('POST', '/window', { handle });
  }

  /** Ends this browser's network process, which also serves IndexedDB, as iOS may do while a page is in the background. */
  killNetworkProcess(): void {
    const own = this.#processes.flatMap(({ pid }) => (pid === undefined ? [] : descendantsOf(pid)));
    const found = own.find(({ name }) => name.includes('WebKitNetwork'));
    if (found === undefined) throw new Error('this WebKit has no network process');
    process.kill(found.pid, 'SIGKILL');
  }

  /** Calls the function in the page. It may use nothing from outside except these arguments. */
  async evaluate<A extends unknown[], R>(work: (...args: A) => R, ...args: A): Promise<Awaited<R>> {
    const script = `const done = arguments[arguments.length - 1];
      (async () => (${work})(...[...arguments].slice(0, -1)))().then((value) => done({ value }), (error) => done({ error: String(error) }));`;
    const { value, error } = await this.#call('POST', '/execute/async', { script, args });
    if (error !== undefined) throw new Error(error);
    return value;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    if (this.#session.includes('/session/')) await this.#call('DELETE', '').catch(() => undefined);
    for (const child of this.#processes.reverse()) {
      if (child.exitCode === null && child.kill()) await once(child, 'exit');
    }
  }
}
