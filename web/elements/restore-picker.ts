/** A list in which the user chooses what a restore brings back or removes ([BACK-6]). The invariant: no row that the search hides is chosen. */
import { html, nothing } from 'lit';
import { live } from 'lit/directives/live.js';
import type { AddedEntry, RestoreEntry } from '../../src/index.ts';
import type { TextName } from './english.ts';
import type { Menu } from './view.ts';

const rowsShown = 100;
const rowsWithoutSearch = 8;

const states = { missing: 'restoreIsMissing', changed: 'restoreIsChanged' } as const;

type Entry = RestoreEntry | AddedEntry;

interface Row<E> {
  readonly entry: E;
  readonly name: string;
  /** The first words of its texts, and the names of the files that come along. */
  readonly details: readonly string[];
  /** Whether "Select all" leaves it out. */
  readonly isSpare: boolean;
  isChecked: boolean;
}

/** The files and texts of a missing item or document have no rows of their own. */
export function restorePicker(entries: readonly RestoreEntry[]): Picker<RestoreEntry> {
  const partsOf = ({ files, documents = [] }: Entry) => [...documents, ...files];
  const attached = entries.filter(({ state }) => state === 'missing').flatMap(partsOf);
  return new Picker(rowsOf(entries, partsOf, attached), 'restoreEverything');
}

/** The photo of a removed card stays, as after any delete: an offline edit may bring the card back. */
export function removalPicker(added: readonly AddedEntry[]): Picker<AddedEntry> {
  const partsOf = ({ documents = [] }: Entry) => documents;
  const entries = added.filter(({ kind, isUnused }) => kind !== 'file' || isUnused);
  return new Picker(rowsOf(entries, partsOf, entries.flatMap(partsOf)), 'restoreMarkAll');
}

function rowsOf<E extends Entry>(entries: readonly E[], partsOf: (entry: E) => string[], attached: string[]): Row<E>[] {
  const labels = new Map(entries.map(({ key, name, excerpt }) => [key, excerpt || name]));
  const hidden = new Set(attached);
  return entries
    .filter(({ key }) => !hidden.has(key))
    .map((entry) => ({
      entry,
      name: entry.title ?? entry.name,
      details: [entry.excerpt, ...partsOf(entry).map((key) => labels.get(key))].flatMap((text) => text || []),
      isSpare: 'state' in entry && entry.isUnused === true,
      isChecked: false,
    }));
}

class Picker<E extends Entry> {
  readonly #rows: readonly Row<E>[];
  readonly #allLabel: TextName;
  #search = '';

  constructor(rows: readonly Row<E>[], allLabel: TextName) {
    this.#rows = rows;
    this.#allLabel = allLabel;
  }

  get isEmpty(): boolean {
    return this.#rows.length === 0;
  }

  get chosen(): E[] {
    return this.#found().flatMap(({ entry, isChecked }) => (isChecked ? entry : []));
  }

  get hasAll(): boolean {
    const chosen = new Set(this.chosen);
    return this.#rows.every(({ entry, isSpare }) => isSpare || chosen.has(entry));
  }

  #found(): Row<E>[] {
    const wanted = this.#search.trim().toLowerCase();
    return this.#rows.filter(({ name, details }) => [name, ...details].join(' ').toLowerCase().includes(wanted));
  }

  render({ words: { say, number }, refresh }: Menu) {
    const found = this.#found();
    const checkbox = (rows: readonly Row<E>[], name: string, details: readonly string[]) => {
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
    const marksOf = (entry: Entry) => [
      say('state' in entry ? states[entry.state] : 'restoreIsAdded'),
      ...(entry.isUnused ? [say('restoreIsUnused')] : []),
    ];
    const item = (row: Row<E>) => html`<li>${checkbox([row], row.name, [...marksOf(row.entry), ...row.details])}</li>`;
    const [usual, spare] = [found.filter(({ isSpare }) => !isSpare), found.filter(({ isSpare }) => isSpare)];
    return html`<div class="picker">
      ${this.#rows.length > rowsWithoutSearch ? field : nothing}
      ${this.#rows.length > 1 && usual.length > 0 ? checkbox(usual, say(this.#allLabel), [count]) : nothing}
      ${spare.length > 1 ? checkbox(spare, say('restoreUnused', { count: number(spare.length) }), []) : nothing}
      <ul>${[...usual, ...spare].slice(0, rowsShown).map(item)}</ul>
      ${found.length > rowsShown ? html`<small>${say('restoreMore', { count: number(found.length - rowsShown) })}</small>` : nothing}
    </div>`;
  }
}
