/** Chromium and Firefox behind one interface: a browser with one tab, and a profile on disk that outlasts its restarts. */
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Device } from './faults/device.ts';
import { Firefox } from './firefox.ts';

export type Engine = 'Chromium' | 'Firefox';

interface Running extends AsyncDisposable {
  goto(url: string): Promise<unknown>;
  reload(): Promise<unknown>;
  evaluate<R>(expression: string): Promise<R>;
  kill(): Promise<void>;
}

/** `quota`: the bytes that a site may store. */
async function startChromium(profile: string, quota: number | undefined): Promise<Running> {
  const device = await Device.start(profile, { args: ['--allow-loopback-in-peer-connection'] });
  const page = await device.context.newPage();
  const session = await device.context.newCDPSession(page);
  return {
    async goto(url) {
      if (quota)
        await session.send('Storage.overrideQuotaForOrigin', { origin: new URL(url).origin, quotaSize: quota });
      await page.goto(url);
    },
    reload: () => page.reload(),
    evaluate: (expression) => page.evaluate(expression),
    kill: () => device.kill(),
    [Symbol.asyncDispose]: () => device[Symbol.asyncDispose](),
  };
}

const startFirefox = (profile: string, quota: number | undefined): Promise<Running> =>
  Firefox.start(profile, quota ? { 'dom.quotaManager.temporaryStorage.fixedLimit': quota / 1024 } : {});

export class Restartable implements AsyncDisposable {
  readonly #profile: string;
  readonly #start: () => Promise<Running>;
  #running: Running;

  private constructor(profile: string, start: () => Promise<Running>, running: Running) {
    this.#profile = profile;
    this.#start = start;
    this.#running = running;
  }

  static async start(engine: Engine, quota?: number): Promise<Restartable> {
    const profile = await mkdtemp(join(tmpdir(), 'tabring-profile-'));
    const start = () => (engine === 'Firefox' ? startFirefox : startChromium)(profile, quota);
    return new Restartable(profile, start, await start());
  }

  goto(url: string): Promise<unknown> {
    return this.#running.goto(url);
  }

  reload(): Promise<unknown> {
    return this.#running.reload();
  }

  evaluate<R>(expression: string): Promise<R> {
    return this.#running.evaluate(expression);
  }

  /** Calls the function in the tab. It may use nothing from outside except its argument. */
  call<A, R>(work: (argument: A) => R, argument: A): Promise<Awaited<R>> {
    return this.evaluate(`(${work})(${JSON.stringify(argument)})`);
  }

  /** The new browser shows an empty tab. A killed one runs no handler, and writes nothing more. */
  async restart(how: 'quit' | 'kill'): Promise<void> {
    if (how === 'kill') await this.#running.kill();
    await this.#running[Symbol.asyncDispose]();
    this.#running = await this.#start();
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#running[Symbol.asyncDispose]();
    await rm(this.#profile, { recursive: true, force: true, maxRetries: 5 });
  }
}
