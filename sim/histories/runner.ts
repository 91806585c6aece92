/** Runs histories in a process of their own: that needs a Node.js with SQLite, and loses its real clock. */
import { type ChildProcess, fork } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { findNewerNode, withoutNewerNode } from '../../scripts/newer-node.mjs';
import { bundle, type Transform } from './bundle.ts';
import type { Outcome, Request, Task } from './task.ts';

/** In memory, the keeper's flushes take no time. */
const temporary = existsSync('/dev/shm') ? '/dev/shm' : tmpdir();

/** Most objects are short-lived, and helper threads would only add to the processor time. Code that is rare in one history runs again in the next. */
const nodeOptions = ['--no-warnings', '--min-semi-space-size=32', '--single-threaded-gc', '--no-flush-bytecode'];

/** For commands: a signal then also ends the workers, and removes their temporary folders. */
export function cleanUpOnInterrupt(): void {
  for (const signal of ['SIGINT', 'SIGTERM']) process.once(signal, () => process.exit(130));
}

export class Runner {
  readonly #worker: ChildProcess;
  readonly #ended: Promise<void>;

  static async start(transform?: Transform): Promise<Runner> {
    const execPath = findNewerNode();
    if (execPath === undefined) throw new Error(withoutNewerNode);
    const folder = mkdtempSync(join(temporary, 'tabring-histories-'));
    const cleanUp = (): void => rmSync(folder, { recursive: true, force: true });
    process.once('exit', cleanUp);
    return new Runner(fork(await bundle(folder, transform), { execPath, execArgv: nodeOptions }), cleanUp);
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
  play(task: Task): Promise<Outcome> {
    return this.#ask(task);
  }

  /** Those of the stories. */
  titles(): Promise<string[]> {
    return this.#ask('titles');
  }

  close(): Promise<void> {
    if (this.#worker.connected) this.#worker.disconnect();
    return this.#ended;
  }

  async #ask<Answer>(request: Request): Promise<Answer> {
    this.#worker.send(request);
    const answer = await Promise.race([once(this.#worker, 'message'), this.#ended]);
    if (!answer) throw new Error(`the worker has ended during ${JSON.stringify(request)}: see its output above`);
    return answer[0];
  }
}
