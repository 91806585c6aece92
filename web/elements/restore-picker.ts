/** A list in which the user chooses what a restore brings back or removes. The invariant: no row that the search hides is chosen. */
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

/** The labels of the checkboxes for all usual rows, and for all spare ones. */
interface Labels {
  readonly usual: TextName;
  readonly spare: TextName;
}

/** The files and texts of a missing item or document have no rows of their own. */
export function restorePicker(entries: readonly RestoreEntry[]): Picker<RestoreEntry> {
  const partsOf = ({ files, documents = [] }: Entry) => [...documents, ...files];
  const attached = new Set(entries.filter(({ state }) => state === 'missing').flatMap(partsOf));
  const labels = new Map(entries.map(({ key, name, excerpt }) => [key, excerpt || name]));
  const rows = entries
    .filter(({ key }) => !attached.has(key))
    .map((entry) =>
      rowOf(
        entry,
        entry.isUnused === true,
        partsOf(entry).map((key) => labels.get(key)),
      ),
    );
  return new Picker(rows, { usual: 'restoreEverything', spare: 'restoreUnused' });
}

/** The photo and the text of a removed item stay, as after any delete: an offline edit may bring the item back. */
export function removalPicker(added: readonly AddedEntry[]): Picker<AddedEntry> {
  const rows = added
    .filter(({ kind, isUnused }) => kind !== 'file' || isUnused)
    .map((entry) => rowOf(entry, entry.title !== undefined));
  return new Picker(rows, { usual: 'restoreMarkAll', spare: 'restoreMarkTexts' });
}

function rowOf<E extends Entry>(entry: E, isSpare: boolean, parts: readonly (string | undefined)[] = []): Row<E> {
  const details = [entry.excerpt, ...parts].flatMap((text) => text || []);
  return { entry, name: entry.title ?? entry.name, details, isSpare, isChecked: false };
}

class Picker<E extends Entry> {
  readonly #rows: readonly Row<E>[];
  readonly #labels: Labels;
  #search = '';

  constructor(rows: readonly Row<E>[], labels: Labels) {
    this.#rows = rows;
    this.#labels = labels;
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
      say('state' in entry ? states[entry.state] : entry.kind === 'document' ? 'restoreIsAddedText' : 'restoreIsAdded'),
      ...(entry.isUnused ? [say('restoreIsUnused')] : []),
    ];
    const item = (row: Row<E>) => html`<li>${checkbox([row], row.name, [...marksOf(row.entry), ...row.details])}</li>`;
    const [usual, spare] = [found.filter(({ isSpare }) => !isSpare), found.filter(({ isSpare }) => isSpare)];
    return html`<div class="picker">
      ${this.#rows.length > rowsWithoutSearch ? field : nothing}
      ${this.#rows.length > 1 && usual.length > 0 ? checkbox(usual, say(this.#labels.usual), [count]) : nothing}
      ${spare.length > 1 ? checkbox(spare, say(this.#labels.spare, { count: number(spare.length) }), []) : nothing}
      <ul>${[...usual, ...spare].slice(0, rowsShown).map(item)}</ul>
      ${found.length > rowsShown ? html`<small>${say('restoreMore', { count: number(found.length - rowsShown) })}</small>` : nothing}
    </div>`;
  }
}
