/** The concurrent versions that the pages of a test have stored, and who wrote them. A later merge does not remove them here. */
import type { NodeId } from '../../api/api.ts';
import { mostSiblingEvents, type Sibling } from '../../api/fault-port.ts';
import { fieldIn, writesOf } from '../../collection/item/field.ts';
import { isUsers } from '../../collection/item/item.ts';
import { readItem } from '../../collection/item/item-format.ts';
import { excerptOf, shownValue } from './excerpts.ts';
import type { Report } from './page-reports.ts';

export class ConcurrentWrites<Place> {
  readonly #writers = new Map<string, { readonly place: Place; readonly node: NodeId }>();
  /** For each key, the groups of versions that a node has stored side by side. No group is a part of another. */
  readonly #groups = new Map<string, readonly (readonly Sibling[])[]>();
  #conflicts = 0;

  /** `place`: where the report comes from. */
  take(place: Place, report: Report): void {
    if (report.kind === 'writer') this.#writers.set(report.writer, { place, node: report.node });
    if (report.kind !== 'siblings') return;
    this.#conflicts += 1;
    this.#add(report.key, report.versions);
  }

  /** Whether a node has stored this version beside another one. */
  has(key: string, dot: string): boolean {
    return this.#groups.get(key)?.some((group) => group.some((version) => version.dot === dot)) ?? false;
  }

  text(nameOf: (place: Place, node: NodeId) => string): string {
    const authorOf = ({ dot }: Sibling): string => {
      const writer = this.#writers.get(dot.split(':')[0] ?? '');
      return writer ? nameOf(writer.place, writer.node) : `unknown writer (version ${dot})`;
    };
    const linesOf = (group: readonly Sibling[]): string[] => {
      const values = group.map(({ text, size }) => shownValue(text, size));
      return group.map((version, at) => `  ${authorOf(version)}: ${excerptOf(values[at] ?? '', values)}`).sort();
    };
    const lines = [...this.#groups].flatMap(([key, groups]) =>
      groups.flatMap((group) => [JSON.stringify(key) + countersNote(group), ...linesOf(group)]),
    );
    if (this.#conflicts >= mostSiblingEvents)
      lines.push(`There may be more: each page records its first ${mostSiblingEvents} conflicts.`);
    return lines.join('\n') || 'No tab has stored concurrent versions of a key.';
  }

  #add(key: string, versions: readonly Sibling[]): void {
    const groups = this.#groups.get(key) ?? [];
    const whole = groups.find((group) => includes(group, versions)) ?? versions;
    // One node may have replaced a version before it could read the value.
    const read = [...versions, ...groups.flat()].filter(({ text }) => text !== undefined);
    const filled = whole.map((version) => read.find(({ dot }) => dot === version.dot) ?? version);
    this.#groups.set(key, [...groups.filter((group) => !includes(whole, group)), filled]);
  }
}

/** Equal values of a counter are no lost update, unless the versions have also set the field concurrently. */
function countersNote(group: readonly Sibling[]): string {
  const items = group.flatMap(({ text = '' }) => readItem([text]) ?? []);
  const isSetOnce = (name: string): boolean =>
    new Set(
      items.map((item) =>
        JSON.stringify(
          writesOf(fieldIn(item, name))
            .filter(isUsers)
            .map(({ stamp }) => stamp),
        ),
      ),
    ).size === 1;
  const names = [...new Set(items.flatMap(({ counters }) => [...counters.keys()]))].filter(isSetOnce);
  return names.length === 0 ? '' : ` (counters, whose increments add up: ${names.join(', ')})`;
}

const includes = (whole: readonly Sibling[], part: readonly Sibling[]): boolean =>
  part.every(({ dot }) => whole.some((version) => version.dot === dot));
