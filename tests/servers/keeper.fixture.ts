/** `tabring serve --keep` as it is shipped, in a process of its own. */
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { text } from 'node:stream/consumers';

type Environment = Readonly<Record<string, string>>;

export interface Served extends AsyncDisposable {
  readonly url: string;
  readonly pid: number;
  /** All that the server has printed. */
  readonly log: string;
  /** The value of a metric; NaN if there is none of that name. */
  metric(name: string): Promise<number>;
  /** Resolves with the exit code. */
  stop(signal: NodeJS.Signals): Promise<unknown>;
}

/** The command `tabring`. `node`: a Node.js with SQLite. `main`: the built command. */
export class Tabring {
  readonly #main: string;

  constructor(main: string) {
    this.#main = main;
  }

  /** Resolves with all that the command has printed, and its exit code. */
  async run(...args: readonly string[]): Promise<string> {
    const child = spawn(process.execPath, [this.#main, ...args]);
    const [said, warned, [code]] = await Promise.all([text(child.stdout), text(child.stderr), once(child, 'close')]);
    return `${said}${warned}exit ${code}`;
  }

  /** Resolves when the server listens, on a free port unless `environment` names one. */
  async serve(args: readonly string[], environment: Environment = {}): Promise<Served> {
    const env = { ...process.env, PORT: '0', ...environment };
    const child: ChildProcess = spawn(process.execPath, [this.#main, 'serve', ...args], { env });
    const ended = once(child, 'close');
    let log = '';
    const url = await new Promise<string>((resolve, reject) => {
      const read = (part: unknown): void => {
        log += String(part);
        const [, address] = /:\/\/(127\.0\.0\.1:\d+)\s/.exec(log) ?? [];
        if (address !== undefined) resolve(`http://${address}`);
      };
      for (const stream of [child.stdout, child.stderr]) stream?.on('data', read);
      void ended.then(() => reject(new Error(`the server has ended: ${log}`)));
    });
    const stop = async (signal: NodeJS.Signals): Promise<unknown> => {
      child.kill(signal);
      return (await ended)[0];
    };
    return {
      url,
      pid: child.pid ?? 0,
      get log() {
        return log;
      },
      async metric(name) {
        const lines = (await (await fetch(`${url}/metrics`)).text()).split('\n');
        return Number(lines.find((line) => line.startsWith(`${name} `))?.slice(name.length));
      },
      stop,
      [Symbol.asyncDispose]: async () => void (await stop('SIGKILL')),
    };
  }
}
