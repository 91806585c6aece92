/** Runs histories in a process of their own. */
import { bundle, type Transform } from './bundle.ts';
import { BundledProcess } from './process.ts';
import type { Outcome, Request, Task } from './task.ts';

/** For commands: a signal then also ends the workers, and removes their temporary folders. */
export function cleanUpOnInterrupt(): void {
  for (const signal of ['SIGINT', 'SIGTERM']) process.once(signal, () => process.exit(130));
}

export class Runner {
  readonly #worker: BundledProcess<Request, Outcome | string[]>;

  static async start(transform?: Transform): Promise<Runner> {
    return new Runner(await BundledProcess.start((folder) => bundle(folder, transform)));
  }

  private constructor(worker: BundledProcess<Request, Outcome | string[]>) {
    this.#worker = worker;
  }

  /** One at a time. */
  play(task: Task): Promise<Outcome> {
    return this.#worker.ask(task);
  }

  /** Those of the stories. */
  titles(): Promise<string[]> {
    return this.#worker.ask('titles');
  }

  close(): Promise<void> {
    return this.#worker.close();
  }
}
