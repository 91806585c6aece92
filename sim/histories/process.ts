/** A bundle that runs in a process of its own: the platform replaces its real clock. */
import { type ChildProcess, fork, type Serializable } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, realpathSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

/** In memory, the keeper's flushes take no time. */
const temporary = realpathSync(existsSync('/dev/shm') ? '/dev/shm' : tmpdir());

/** Most objects are short-lived, and helper threads would only add to the processor time. Code that is rare in one history runs again in the next. */
const nodeOptions = ['--no-warnings', '--min-semi-space-size=32', '--single-threaded-gc', '--no-flush-bytecode'];

export class BundledProcess<Request extends Serializable, Answer> {
  readonly #worker: ChildProcess;
  readonly #ended: Promise<void>;

  /** @param bundleInto resolves with the path of the bundle. Its folder is removed when the process ends. */
  static async start<Request extends Serializable, Answer>(
    bundleInto: (folder: string) => Promise<string>,
  ): Promise<BundledProcess<Request, Answer>> {
    const folder = mkdtempSync(join(temporary, 'tabring-histories-'));
    const cleanUp = (): void => rmSync(folder, { recursive: true, force: true });
    process.once('exit', cleanUp);
    return new BundledProcess(fork(await bundleInto(folder), { execArgv: nodeOptions }), cleanUp);
  }

  private constructor(worker: ChildProcess, cleanUp: () => void) {
    this.#worker = worker;
    const kill = (): boolean => worker.kill();
    process.prependOnceListener('exit', kill);
    this.#ended = once(worker, 'exit').then(() => {
      process.off('exit', kill).off('exit', cleanUp);
      cleanUp();
    });
  }

  /** One at a time. */
  async ask<Given extends Answer = Answer>(request: Request): Promise<Given> {
    this.#worker.send(request);
    const answer = await Promise.race([once(this.#worker, 'message'), this.#ended]);
    if (!answer) throw new Error(`the worker has ended during ${JSON.stringify(request)}: see its output above`);
    return answer[0];
  }

  close(): Promise<void> {
    if (this.#worker.connected) this.#worker.disconnect();
    return this.#ended;
  }
}
