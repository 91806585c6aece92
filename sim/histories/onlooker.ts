/**
 * The checks of open tabs, which need no visit of their own.
 * - `shown-lost`: a tab shows what it has shown before, and soon what its device had when it opened.
 * - `same-list`: tabs that have been open together for a few seconds show the same list.
 */
import { type Edit, flawsOf, isHarmed, type Ledger } from './ledger.ts';
import type { Log } from './log.ts';
import type { Page } from './page.ts';
import { clock } from './platform/clock.ts';

/** In ms. */
export const patience = {
  /** From the opening of a tab until it shows its list. */
  list: 5000,
  /** The same for a new node, which waits for each tab that it has heard of, also for a dead one. */
  firstList: 20_000,
  /** From then until it shows what earlier tabs of its device have had. */
  inherited: 4000,
  /** From the last edit or arrival until all lists are equal. */
  equal: 5000,
  /** From the end of an outage until the tabs have their links again. */
  linked: 20_000,
};

export class Onlooker {
  readonly #ledger: Ledger;
  readonly #log: Log;
  readonly #seen = new WeakMap<Page, Set<Edit>>();
  #calmFrom = 0;

  constructor(ledger: Ledger, log: Log) {
    this.#ledger = ledger;
    this.#log = log;
  }

  /** Lists may differ for so many ms, and then as after an edit. */
  excuse(ms: number): void {
    this.#calmFrom = Math.max(this.#calmFrom, clock.now + ms);
  }

  /** The time since the last edit, arrival or excuse. */
  get calmMs(): number {
    return clock.now - this.#calmFrom;
  }

  look(page: Page): void {
    const { shown, tab, shownAt, editedAt } = page;
    this.excuse(editedAt - clock.now);
    const seen = this.#seen.get(page) ?? new Set();
    this.#seen.set(page, seen);
    const hasInherited = clock.now - Math.max(shownAt, tab.resumedAt) >= patience.inherited;
    const had = [...seen, ...(hasInherited ? this.#ledger.atHand(tab.device, tab.startedAt) : [])];
    const [flaw] = flawsOf(
      shown,
      had.filter((edit) => !edit.isOfFinder && !(page.isExposed && isHarmed(edit))),
    );
    if (flaw) this.#log.report('shown-lost', `${tab.name} ${flaw}, which its device had`);
    for (const edit of shown) {
      if (!seen.has(edit)) page.storesSoon(edit);
      seen.add(edit);
    }
  }

  /** These pages can reach each other. */
  compare(pages: readonly Page[]): void {
    const [first, ...others] = pages;
    if (first === undefined || others.length === 0 || this.calmMs < patience.equal) return;
    const expected = listOf(first);
    for (const other of others) {
      const list = listOf(other);
      const id = [...expected.keys(), ...list.keys()].find((each) => expected.get(each) !== list.get(each));
      if (id === undefined) continue;
      const [one, two] = [expected, list].map((each) => each.get(id) || 'missing');
      this.#log.report('same-list', `${id} is still ${one} on ${first.tab.name}, and ${two} on ${other.tab.name}`);
    }
    this.#log.count('lists compared');
  }
}

function listOf(page: Page): Map<string, string> {
  const namesOf = (edits: readonly Edit[]): string => edits.map(({ name }) => name).join();
  const titles = new Map([...page.items.keys()].map((id) => [id, namesOf(page.titlesOf(id))]));
  return titles.set('the count', namesOf(page.increments));
}
