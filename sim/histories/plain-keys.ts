/**
 * The plain keys of a history. Each value is a set of numbers, and each update adds one, so a get shows which updates it has seen.
 * - `kept-unread`: while a tab reaches the keeper, its gets see each update whose receipt said `kept` ([KEEP-14]).
 */
import { UnknownOutcomeError } from '../../src/index.ts';
import type { SeededRandom } from '../world/random.ts';
import type { Log } from './log.ts';
import type { Page } from './page.ts';
import { clock, sleep, until } from './platform/clock.ts';

const keys = ['plain/a', 'plain/b', 'plain/c', 'plain/d'];

interface KeptUpdate {
  readonly key: string;
  readonly number: number;
  readonly keptAt: number;
}

export class PlainKeys {
  readonly #log: Log;
  #kept: readonly KeptUpdate[] = [];
  #updates = 0;

  constructor(log: Log) {
    this.#log = log;
  }

  /** The keeper has lost all that it has got since then. */
  forgetKept(since = 0): void {
    this.#kept = this.#kept.filter(({ keptAt }) => keptAt < since);
  }

  async update(page: Page, some = keys): Promise<void> {
    await this.#each(page, some, async (key) => {
      const number = this.#updates++;
      const { kept } = await page.store.update(key, (siblings) => [...new Set([...siblings.flat(), number])]);
      this.#log.note(`${page.tab.name} has added ${number} to ${key}${kept ? ', which is kept' : ''}`);
      if (kept && !page.isOutdated()) this.#kept = [...this.#kept, { key, number, keptAt: clock.now }];
    });
  }

  async read(page: Page): Promise<void> {
    await this.#each(page, keys, async (key) => {
      const due = this.#kept.filter((update) => update.key === key);
      const { values, quorum } = await page.store.get(key);
      if (page.state.reach !== 'keeper' || page.isOutdated()) return;
      if (due.length > 0) this.#log.count('gets after a kept put');
      const unread = due.find(({ number }) => !values.flat().includes(number));
      if (unread)
        this.#log.report(
          'kept-unread',
          `a get of ${page.tab.name} says ${quorum}, and lacks ${unread.number} in ${key}`,
        );
    });
  }

  /** The page reads as soon as it opens or resumes, when its replicas are most likely stale, and then updates some keys. */
  async use(page: Page, random: SeededRandom): Promise<void> {
    for (let left = 3; left > 0 && page.isOpen; left--) {
      await this.read(page);
      await sleep(random.int(0, 1000));
      await this.update(
        page,
        keys.filter(() => random.chance(0.4)),
      );
      await sleep(random.int(0, 4000));
      await until(() => page.tab.state !== 'frozen', 30_000, 20);
    }
  }

  async #each(page: Page, some: readonly string[], request: (key: string) => Promise<void>): Promise<void> {
    const failed = (error: unknown): void => {
      // A put on a silent connection may end so.
      if (!page.store.closed.aborted && !(error instanceof UnknownOutcomeError)) this.#log.failed(error);
    };
    if (page.isOpen) await page.tab.do(() => Promise.all(some.map((key) => request(key).catch(failed))));
  }
}
