/** The list in which the user chooses what a restore brings back ([BACK-8]). The invariant: no row that the search hides is chosen. */
import { html, nothing } from 'lit';
import { live } from 'lit/directives/live.js';
import type { RestoreEntry } from '../../src/index.ts';
import type { Menu } from './view.ts';

const rowsShown = 100;
const rowsWithoutSearch = 8;

const states = { missing: 'restoreIsMissing', changed: 'restoreIsChanged' } as const;

interface Row {
  readonly entry: RestoreEntry;
  /** A document's first words, and the names of the files that come along. */
  readonly details: readonly string[];
  isChecked: boolean;
}

export class Picker {
  readonly #rows: readonly Row[];
  #search = '';

  /** The file of a missing item or document has no row of its own. */
  constructor(entries: readonly RestoreEntry[]) {
    const names = new Map(entries.map(({ key, name }) => [key, name]));
    const attached = new Set(entries.flatMap(({ state, files }) => (state === 'missing' ? files : [])));
    this.#rows = entries
      .filter(({ key }) => !attached.has(key))
      .map((entry) => {
        const details = [entry.excerpt, ...entry.files.map((key) => names.get(key))].flatMap((text) => text || []);
        return { entry, details, isChecked: true };
      });
  }

  get chosen(): RestoreEntry[] {
    return this.#found().flatMap(({ entry, isChecked }) => (isChecked ? entry : []));
  }

  get hasAll(): boolean {
    return this.chosen.length === this.#rows.length;
  }

  #found(): Row[] {
    const wanted = this.#search.trim().toLowerCase();
    return this.#rows.filter(({ entry, details }) => [entry.name, ...details].join(' ').toLowerCase().includes(wanted));
  }

  render({ words: { say, number }, refresh }: Menu) {
    const found = this.#found();
    const checkbox = (rows: readonly Row[], name: string, details: readonly string[]) => {
      const checked = rows.filter(({ isChecked }) => isChecked).length;
      const toggle = (): void => {
        for (const row of rows) row.isChecked = checked < rows.length;
        refresh();
      };
      return html`<label>
        <input type="checkbox" .checked=${live(checked > 0 && checked === rows.length)}
          .indeterminate=${live(checked > 0 && checked < rows.length)} @change=${toggle} />
        <span><bdi>${name}</bdi> <small>${details.map((text, at) => html`${at > 0 ? ' · ' : ''}<bdi>${text}</bdi>`)}</small></span>
      </label>`;
    };
    const search = ({ target }: Event): void => {
      this.#search = (target as HTMLInputElement).value;
      refresh();
    };
    const field = html`<input type="search" aria-label=${say('restoreSearch')} placeholder=${say('restoreSearch')}
      .value=${this.#search} @input=${search} />`;
    const count = say('restoreChosen', { count: number(this.chosen.length), total: number(this.#rows.length) });
    const item = (row: Row) =>
      html`<li>${checkbox([row], row.entry.name, [say(states[row.entry.state]), ...row.details])}</li>`;
    return html`<div class="picker">
      ${this.#rows.length > rowsWithoutSearch ? field : nothing}
      ${this.#rows.length > 1 ? checkbox(found, say('restoreEverything'), [count]) : nothing}
      <ul>${found.slice(0, rowsShown).map(item)}</ul>
      ${found.length > rowsShown ? html`<small>${say('restoreMore', { count: number(found.length - rowsShown) })}</small>` : nothing}
    </div>`;
  }
}
