/**
 * The fields that tabs show at rest, judged by the checker's own record of which edits each put has. It never reads an item's
 * value or metadata.
 * - [COLL-5] An acknowledged edit is in a live version, unless a delete had seen it.
 * - [COLL-6] A field shows a write that no other write of the field had seen. All other such writes are its conflicts.
 * - [COLL-7] A counter is the sum of the increments in the live versions, each once. A set of an item that its tab has
 *   deleted unsets the counter. The counter then lacks exactly the increments that the winning unset had seen.
 * - [COLL-8] An item is there if, and only if, its key has a live version.
 *
 * The record covers only honest writes. So an item with a version that a liar has made up or touched is not judged.
 */
import { type CollectionTab, type ItemEdit, prefix, type TabListener } from '../load/collection-tab.ts';
import { type Collections, counterField, seededIds, textFields } from '../load/collections.ts';
import { shortName } from '../world/names.ts';
import type { Observer } from '../world/observer.ts';
import { mayBeGone, type WriteOperation } from '../world/operation-log.ts';
import { has } from '../world/oracle.ts';
import type { World } from '../world/world.ts';

/** [COLL-9] A field keeps so many concurrent values (docs/LIMITS.md). */
const valuesOfField = 9;

/** The edits that a put or an edit builds on. */
interface Lineage {
  readonly sure: ReadonlySet<ItemEdit>;
  /** With those of an item that the same tab had deleted before it made the item again. The new item replaces them. */
  readonly perhaps: ReadonlySet<ItemEdit>;
}

const union = (lineages: readonly Lineage[]): { sure: Set<ItemEdit>; perhaps: Set<ItemEdit> } => ({
  sure: new Set(lineages.flatMap(({ sure }) => [...sure])),
  perhaps: new Set(lineages.flatMap(({ perhaps }) => [...perhaps])),
});

export class CollectionEditsChecker implements Observer, TabListener {
  readonly #world: World;
  readonly #collections: Collections;
  readonly #ofWrites = new Map<WriteOperation, Lineage>();
  readonly #ofEdits = new Map<ItemEdit, Lineage>();
  /** The edits of each put. A put that is sent again has the same list. */
  readonly #ofPuts = new Map<readonly ItemEdit[], Lineage>();
  /** The edits that have unset the counter: a set of a deleted item, and the first increment after such sets, which settles among them. */
  readonly #unsets = new Set<ItemEdit>();
  /** By tab and key, the lineage of the tab's last write, if that was a delete. */
  readonly #deleted = new Map<CollectionTab, Map<string, Lineage>>();

  constructor(world: World, collections: Collections) {
    this.#world = world;
    this.#collections = collections;
  }

  put(tab: CollectionTab, write: WriteOperation, edits: readonly ItemEdit[]): void {
    const lineage = this.#ofPuts.get(edits) ?? this.#lineageOf(tab, write, edits);
    this.#ofPuts.set(edits, lineage);
    this.#ofWrites.set(write, lineage);
  }

  #lineageOf(tab: CollectionTab, { kind, key, token }: WriteOperation, edits: readonly ItemEdit[]): Lineage {
    const deleted = this.#deleted.get(tab) ?? new Map<string, Lineage>();
    this.#deleted.set(tab, deleted);
    const parents = this.#writesIn(key, token.context.live);
    const lineage = union(parents.flatMap((parent) => this.#ofWrites.get(parent) ?? []));
    if (parents.length === 0) for (const edit of deleted.get(key)?.perhaps ?? []) lineage.perhaps.add(edit);
    if (parents.length > 1) this.#world.mark('item merged');
    for (const edit of edits) {
      this.#ofEdits.set(edit, union([lineage]));
      const begins = lineage.sure.size === 0 || (edit.edit.kind === 'increment' && !this.#hasCounter(lineage));
      if (begins && sumOf(lineage.perhaps) > 0) this.#unsets.add(edit);
      lineage.sure.add(edit);
      lineage.perhaps.add(edit);
    }
    if (kind === 'delete') deleted.set(key, lineage);
    else deleted.delete(key);
    return lineage;
  }

  /** Whether a tab has deleted an item with this edit, and has made it again. The new item replaces the fields that it does not have. */
  #isRemade(edit: ItemEdit, within: Lineage): boolean {
    return [...within.sure].some((other) => {
      const lineage = this.#ofEdits.get(other);
      return lineage?.perhaps.has(edit) && !lineage.sure.has(edit);
    });
  }

  /** For each unset of the counter that no other one had seen, the edits that it had seen. */
  #unsetsIn({ perhaps }: Lineage): ReadonlySet<ItemEdit>[] {
    const unsets = [...perhaps].filter((edit) => this.#unsets.has(edit));
    const seenBy = (unset: ItemEdit): ReadonlySet<ItemEdit> => this.#ofEdits.get(unset)?.perhaps ?? new Set();
    return unsets.filter((unset) => !unsets.some((other) => seenBy(other).has(unset))).map(seenBy);
  }

  /** Whether there is an increment that no unset had seen. */
  #hasCounter(within: Lineage): boolean {
    const unsets = this.#unsetsIn(within);
    return [...within.perhaps].some((edit) => edit.edit.kind === 'increment' && !unsets.some((seen) => seen.has(edit)));
  }

  /** The values that the counter may have. There are several only for concurrent unsets, among which the clocks choose. */
  #countsOf(within: Lineage): (number | undefined)[] {
    if (!this.#hasCounter(within)) return [undefined];
    const [total, unsets] = [sumOf(within.perhaps), this.#unsetsIn(within)];
    return unsets.length > 0 ? unsets.map((seen) => total - sumOf(seen)) : [total];
  }

  #writesIn(key: string, live: Parameters<typeof has>[0]): WriteOperation[] {
    return this.#world.log.writesOf(key).filter(({ dot }) => dot !== undefined && has(live, dot));
  }

  atRest(): void {
    for (const tab of this.#collections.tabs.values()) {
      for (const id of this.#collections.ids) if (!seededIds.includes(id)) this.#judge(tab, id);
    }
  }

  #judge(tab: CollectionTab, id: string): void {
    const { log, lies } = this.#world;
    const key = prefix + id;
    if (lies.hasClaimed(key)) return;
    const { live } = tab.contextOf(id);
    const within = union(this.#writesIn(key, live).flatMap((write) => this.#ofWrites.get(write) ?? []));
    const fields = tab.items.get(id);
    const report = (rule: string, text: string): void =>
      this.#world.report(rule, `${key} on ${shortName(tab.host.id)}: ${text}`);
    if ((fields !== undefined) !== live.length > 0)
      report('COLL-8', `${live.length} versions show ${JSON.stringify(fields)}`);
    for (const { edit } of this.#lostEdits(log.writesOf(key), within.sure))
      report('COLL-5', `${JSON.stringify(edit)} is lost`);
    if (fields === undefined) return;

    const likes = fields[counterField];
    const counts = this.#countsOf(within);
    if (!counts.some((count) => count === likes))
      report('COLL-7', `the counter is ${likes}, and its increments add up to ${counts.map(String).join(' or ')}`);
    if (likes !== undefined && within.sure.size < within.perhaps.size)
      this.#world.mark('counter of a remade item judged');
    for (const field of textFields) {
      const fault = this.#faultOf(field, within, fields[field], tab.conflicts(id).get(field) ?? []);
      if (fault) report('COLL-6', `${field} ${fault}`);
    }
    this.#world.mark('item judged');
  }

  /** An edit may go with a delete that had seen it, or with a destroyed disk that had its put or a later one (see acks.ts). */
  #lostEdits(writes: readonly WriteOperation[], present: ReadonlySet<ItemEdit>): ItemEdit[] {
    const gone = mayBeGone(writes);
    const takesAlong = ({ kind, index }: WriteOperation): boolean => kind === 'delete' || gone.has(index);
    const lineagesOf = (some: readonly WriteOperation[]) =>
      union(some.flatMap((write) => this.#ofWrites.get(write) ?? []));
    const excused = lineagesOf(writes.filter(takesAlong)).sure;
    return [...lineagesOf(writes).sure].filter(
      (edit) => edit.isAcknowledged && !present.has(edit) && !excused.has(edit),
    );
  }

  #faultOf(field: string, within: Lineage, shown: unknown, conflicts: readonly unknown[]): string | undefined {
    const writesIn = (edits: ReadonlySet<ItemEdit>) => [...edits].filter(({ fields }) => fields.includes(field));
    const writes = writesIn(within.sure);
    const lastOf = (past: keyof Lineage): ItemEdit[] => {
      const later = writesIn(within[past]).flatMap((edit) => this.#ofEdits.get(edit) ?? []);
      return writes.filter((edit) => !later.some((lineage) => lineage[past].has(edit)));
    };
    const valuesOf = (edits: readonly ItemEdit[]): unknown[] =>
      edits
        .map(({ edit }) => ('fields' in edit ? edit.fields[field] : undefined))
        .filter((value) => value !== undefined);
    const may = valuesOf(lastOf('sure'));
    if (shown !== undefined && !may.includes(shown))
      return `is ${shown}, which was replaced; its last writes are ${may}`;
    const must = valuesOf(lastOf('perhaps').filter((edit) => !this.#isRemade(edit, within)));
    if (must.length > 1) this.#world.mark('field in conflict');
    const lost = must.filter((value) => value !== shown && !conflicts.includes(value));
    return lost.length > 0 && may.length <= valuesOfField
      ? `is ${shown} beside ${conflicts}, and lacks ${lost}`
      : undefined;
  }
}

const sumOf = (edits: ReadonlySet<ItemEdit>): number =>
  [...edits].reduce((sum, { edit }) => sum + (edit.kind === 'increment' ? edit.by : 0), 0);
