/**
 * A stock Firefox, driven by WebDriver BiDi. Playwright drives only its own patched build of Firefox.
 *
 * It contacts nothing outside this machine: its services are switched off, it resolves no names, and each request for
 * another host goes to a proxy of this class, which hangs up.
 */
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { createServer } from 'node:net';
import { networkInterfaces, tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { createInterface } from 'node:readline';
import WebSocket from 'ws';
import { signalTree } from './faults/processes.ts';
import { freePort } from './free-port.ts';

const answerMs = 90_000;

/** `FIREFOX`, or else a Firefox on the path. */
function findFirefox(): string | undefined {
  const folders = (process.env.PATH ?? '').split(delimiter);
  const installed = ['firefox-esr', 'firefox'].flatMap((name) => folders.map((folder) => join(folder, name)));
  return process.env.FIREFOX ?? installed.find((path) => existsSync(path));
}

type Preferences = Record<string, string | number | boolean>;

const preferences = (proxyPort: number): Preferences => ({
  // Candidates have plain addresses, so no mDNS query leaves the machine.
  'media.peerconnection.ice.loopback': true,
  'media.peerconnection.ice.obfuscate_host_addresses': false,

  // Firefox never uses a proxy for loopback, where the server of the test is.
  'network.proxy.type': 1,
  'network.proxy.http': '127.0.0.1',
  'network.proxy.http_port': proxyPort,
  'network.proxy.ssl': '127.0.0.1',
  'network.proxy.ssl_port': proxyPort,
  'network.proxy.failover_direct': false,
  'network.proxy.allow_bypass': false,
  'network.dns.forceResolve': '127.0.0.1',
  'network.dns.native_https_query': false,
  'network.dns.disablePrefetch': true,
  // 5: no DNS over HTTPS.
  'network.trr.mode': 5,

  'app.normandy.enabled': false,
  'app.update.disabledForTesting': true,
  // A start after a kill opens no tab, and no dialog.
  'browser.sessionstore.resume_from_crash': false,
  'toolkit.startup.max_resumed_crashes': -1,

  'browser.region.network.url': '',
  'datareporting.healthreport.uploadEnabled': false,
  'datareporting.policy.dataSubmissionEnabled': false,
  'dom.push.connection.enabled': false,
  'network.captive-portal-service.enabled': false,
  'network.connectivity-service.enabled': false,
  'services.settings.server': 'data:,#remote-settings-dummy/v1',
  'toolkit.telemetry.enabled': false,
});

/** The answer to a command. Only the fields that this class reads. */
interface Answer {
  readonly id?: number;
  readonly message?: string;
  readonly result?: {
    readonly context?: string;
    readonly result?: { readonly value?: string };
    readonly exceptionDetails?: { readonly text: string };
  };
}

/** A Firefox with one tab. */
export class Firefox implements AsyncDisposable {
  readonly #proxy = createServer((socket) => socket.destroy());
  /** Set if the profile ends with this browser. */
  #profile: string | undefined;
  #process: ChildProcess | undefined;
  #socket: WebSocket | undefined;
  #context = '';
  #commands = 0;

  /** Why this machine cannot run a Firefox tab, or link it; undefined if it can. */
  static unavailable(needsLinks = true): string | undefined {
    if (findFirefox() === undefined) return 'needs Firefox: install firefox-esr, or set FIREFOX to its path';
    const hasNetwork = Object.values(networkInterfaces()).some((addresses) =>
      addresses?.some(({ internal }) => !internal),
    );
    return hasNetwork || !needsLinks
      ? undefined
      : 'Firefox gathers no ICE candidates on a machine that has only loopback';
  }

  /** Without `profile`, it gets a new one. */
  static async start(profile?: string, further: Preferences = {}): Promise<Firefox> {
    const firefox = new Firefox();
    try {
      await firefox.#start(profile, further);
      return firefox;
    } catch (error) {
      await firefox[Symbol.asyncDispose]();
      throw error;
    }
  }

  async #start(given: string | undefined, further: Preferences): Promise<void> {
    const proxyPort = await freePort();
    await once(this.#proxy.listen(proxyPort, '127.0.0.1'), 'listening');
    const profile = given ?? (await mkdtemp(join(tmpdir(), 'tabring-firefox-')));
    if (given === undefined) this.#profile = profile;
    const lines = Object.entries({ ...preferences(proxyPort), ...further }).map(
      ([name, value]) => `user_pref("${name}", ${JSON.stringify(value)});\n`,
    );
    await writeFile(join(profile, 'user.js'), lines.join(''));

    const socket = new WebSocket(`${await this.#launch(profile)}/session`);
    this.#socket = socket;
    socket.on('message', (text) => {
      const answer: Answer = JSON.parse(String(text));
      socket.emit(`answer ${answer.id}`, answer);
    });
    await once(socket, 'open');
    await this.#call('session.new', { capabilities: {} });
    const { context = '' } = await this.#call('browsingContext.create', { type: 'tab' });
    this.#context = context;
  }

  /** Returns the address at which Firefox takes commands. */
  async #launch(profile: string): Promise<string> {
    const parameters = ['--headless', '--no-remote', '--profile', profile, '--remote-debugging-port', '0'];
    // Without the second variable, a release build ignores `services.settings.server`.
    const env = { ...process.env, HOME: profile, MOZ_REMOTE_SETTINGS_DEVTOOLS: '1', MOZ_CRASHREPORTER_DISABLE: '1' };
    const child = spawn(findFirefox() ?? 'firefox', parameters, { env, stdio: ['ignore', 'ignore', 'pipe'] });
    await once(child, 'spawn');
    this.#process = child;
    for await (const line of createInterface({ input: child.stderr, signal: AbortSignal.timeout(answerMs) })) {
      const [address] = /ws:\/\/\S+/.exec(line) ?? [];
      if (address === undefined) continue;
      // A full pipe would block Firefox.
      child.stderr.on('data', () => undefined).on('pause', () => child.stderr.resume());
      return address;
    }
    throw new Error('Firefox did not start');
  }

  async #call(method: string, params: object): Promise<NonNullable<Answer['result']>> {
    if (this.#socket === undefined) throw new Error('Firefox has not started');
    const id = ++this.#commands;
    const answered = once(this.#socket, `answer ${id}`, { signal: AbortSignal.timeout(answerMs) });
    this.#socket.send(JSON.stringify({ id, method, params }));
    const { result, message }: Answer = (await answered)[0];
    if (result === undefined || result.exceptionDetails) {
      throw new Error(`Firefox, ${method}: ${message ?? result?.exceptionDetails?.text}`);
    }
    return result;
  }

  async goto(url: string): Promise<void> {
    await this.#call('browsingContext.navigate', { context: this.#context, url, wait: 'complete' });
  }

  async reload(): Promise<void> {
    await this.#call('browsingContext.reload', { context: this.#context, wait: 'complete' });
  }

  /** Returns the value of an expression in the page, after a promise has settled. The value travels as JSON. */
  async evaluate<R>(expression: string): Promise<R> {
    const { result } = await this.#call('script.evaluate', {
      expression: `Promise.resolve(${expression}).then((value) => JSON.stringify({ value }))`,
      target: { context: this.#context },
      awaitPromise: true,
    });
    return JSON.parse(result?.value ?? '{}').value;
  }

  /** Ends all processes of the browser at once. No handler runs. */
  async kill(): Promise<void> {
    const child = this.#process;
    if (child?.pid === undefined) return;
    this.#socket?.terminate();
    signalTree(child.pid, 'SIGKILL');
    await once(child, 'exit');
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#socket?.terminate();
    const child = this.#process;
    if (child?.exitCode === null && child.kill()) await once(child, 'exit');
    this.#proxy.close();
    if (this.#profile !== undefined) await rm(this.#profile, { recursive: true, force: true, maxRetries: 5 });
  }
}
