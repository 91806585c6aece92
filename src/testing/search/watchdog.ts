/** Ends a history whose code spins, so that virtual time hardly passes. A test runner's timeout cannot interrupt that. */
import type { VirtualTime } from './virtual-time.ts';

const most = { callsInTask: 1_000_000, cpuSecondsInStep: 10 };
/** Reading the CPU time takes longer than most calls. */
const callsPerLook = 100;

export class Watchdog {
  readonly #time: VirtualTime;
  #stepBegan = process.cpuUsage();
  #calls = 0;
  #task = { number: 0, calls: 0 };
  #isSpinning = false;

  constructor(time: VirtualTime) {
    this.#time = time;
  }

  beginStep(): void {
    this.#stepBegan = process.cpuUsage();
  }

  /** Call it whenever a page reads the clock or queues a microtask. If it returns true, break that page's loop. */
  isSpinning(): boolean {
    const { tasks, page } = this.#time;
    if (this.#task.number !== tasks) this.#task = { number: tasks, calls: 0 };
    this.#task.calls += 1;
    if (this.#isSpinning || ++this.#calls % callsPerLook !== 0) return this.#isSpinning;
    const cpuSeconds = process.cpuUsage(this.#stepBegan).user / 1e6;
    this.#isSpinning = this.#task.calls > most.callsInTask || cpuSeconds > most.cpuSecondsInStep;
    if (!this.#isSpinning) return false;
    const causes = 'Look for a listener that makes the change that calls it again, or a loop that waits for the clock.';
    const message = `There is an endless loop in ${page.name}, or a step takes over ${most.cpuSecondsInStep} s of CPU time.`;
    this.#time.fail({ kind: 'spin', message: `${message} ${causes}` });
    return true;
  }
}
