/**
 * The seeded items that tabs show at rest, judged by the checker's own record of which edits each put has seen.
 * - [COLL-14] An item is there if an edit of it is live, or a seed and no delete.
 * - [COLL-15] A set has the elements with an addition that no removal has seen.
 * - [COLL-6] [COLL-7] An undo replaces no patch of another tab, and a counter is the sum of its increments, with those of undo.
 */
import type { CollectionTab, ItemEdit, TabListener } from '../load/collection-tab.ts';
import { prefix } from '../load/collection-tab.ts';
import { type Collections, seededIds } from '../load/collections.ts';
import { shortName } from '../world/names.ts';
import type { Observer } from '../world/observer.ts';
import type { WriteOperation } from '../world/operation-log.ts';
import { has } from '../world/oracle.ts';
import type { World } from '../world/world.ts';

/** [COLL-9] A field keeps so many concurrent values (docs/LIMITS.md). */
const valuesOfField = 9;

interface Made {
  readonly tab: CollectionTab;
  readonly edit: ItemEdit['edit'];
  readonly past: ReadonlySet<Made>;
}

const withPast = (some: readonly Made[]): Set<Made> => new Set(some.flatMap((made) => [made, ...made.past]));

export class SeededItemsChecker implements Observer, TabListener {
  readonly #world: World;
  readonly #collections: Collections;
  /** Each put has one edit. A put that is sent again has the same one. */
  readonly #made = new Map<WriteOperation | ItemEdit, Made>();

  constructor(world: World, collections: Collections) {
    this.#world = world;
    this.#collections = collections;
  }

  put(tab: CollectionTab, write: WriteOperation, [call]: readonly ItemEdit[]): void {
    if (call === undefined || !seededIds.includes(call.id)) return;
    const made = this.#made.get(call) ?? {
      tab,
      edit: call.edit,
      past: withPast(this.#madeIn(write.key, write.token.context.live)),
    };
    this.#made.set(call, made).set(write, made);
    if (call.edit.undoes) this.#world.mark('edit undone');
  }

  atRest(): void {
    for (const tab of this.#collections.tabs.values())
      for (const id of seededIds) if (!this.#world.lies.hasClaimed(prefix + id)) this.#judge(tab, id);
  }

  #madeIn(key: string, live: Parameters<typeof has>[0]): Made[] {
    const writes = this.#world.log.writesOf(key).filter(({ dot }) => dot !== undefined && has(live, dot));
    return writes.flatMap((write) => this.#made.get(write) ?? []);
  }

  #judge(tab: CollectionTab, id: string): void {
    const fields = tab.items.get(id);
    const report = (rule: string, text: string): void =>
      this.#world.report(rule, `${prefix + id} on ${shortName(tab.host.id)} is ${JSON.stringify(fields)}: ${text}`);
    const live = this.#madeIn(prefix + id, tab.contextOf(id).live);
    const kinds = live.map(({ edit }) => edit.kind);
    const isThere = kinds.some((kind) => (kind === 'seed' ? !kinds.includes('delete') : kind !== 'delete'));
    if (isThere !== (fields !== undefined)) report('COLL-14', `its versions are of ${kinds}`);
    const all = [...withPast(live)];
    if (fields === undefined || all.some(({ edit }) => edit.kind === 'delete')) return;

    const elements = elementsAfter(all);
    if (`${[fields.tags].flat().sort()}` !== `${elements}`) report('COLL-15', `its set should have ${elements}`);
    const sum = all.reduce((total, { edit }) => total + (edit.kind === 'increment' ? edit.by : 0), 0);
    if (fields.likes !== sum) report('COLL-7', `its increments add up to ${sum}`);
    const titles = titlesAfter(all);
    const shown = [fields.title, ...(tab.conflicts(id).get('title') ?? [])];
    const hasAll = titles.includes(fields.title) && titles.every((title) => shown.includes(title));
    if (titles.length > 0 && titles.length < valuesOfField && !hasAll)
      report('COLL-6', `its last titles are ${titles}`);
    this.#world.mark('seeded item judged');
  }
}

function elementsAfter(all: readonly Made[]): unknown[] {
  const isRemoved = (addition: Made, value: unknown): boolean =>
    all.some(({ edit, past }) => edit.kind === 'remove' && edit.value === value && past.has(addition));
  const elements = all.flatMap((made) =>
    made.edit.kind === 'add' && !isRemoved(made, made.edit.value) ? [made.edit.value] : [],
  );
  return [...new Set(elements)].sort();
}

/** The titles of the patches that no patch, and no undo of their own tab, has seen. */
function titlesAfter(all: readonly Made[]): unknown[] {
  const isReplaced = (patch: Made): boolean =>
    all.some(({ tab, edit, past }) => edit.kind === 'patch' && past.has(patch) && (!edit.undoes || tab === patch.tab));
  return all.flatMap((made) =>
    made.edit.kind === 'patch' && !made.edit.undoes && !isReplaced(made) ? [made.edit.fields.title] : [],
  );
}
