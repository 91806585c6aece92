/**
 * The people of an everyday room: they add, rename and delete notes, and count. This also reads the lists that their tabs show.
 * Invariant: an item gets no edit while its last one is under way, so each edit applies to what its tab shows.
 */
import type { Edit } from '../../src/collection/editing/edit.ts';
import { defaultTimes } from '../../src/core/config.ts';
import { type CollectionTab, type ItemEdit, prefix, type TabListener } from '../load/collection-tab.ts';
import type { WriteOperation } from '../world/operation-log.ts';
import { has } from '../world/oracle.ts';
import type { World } from '../world/world.ts';
import { counterId, type ListEdit, listEdit, type ShownItem, type ShownList } from './list.ts';

/** A tab with its list open. */
export interface Page {
  /** For reports, such as `device 2 (node c)`. */
  readonly name: string;
  readonly tab: CollectionTab;
}

export const dayOf = ({ now }: World): string => `day ${Math.floor(now / defaultTimes.day)}`;

export class Editors implements TabListener {
  readonly #world: World;
  readonly #noteIds: string[] = [];
  readonly #byTitle = new Map<unknown, ListEdit>();
  readonly #byCall = new Map<ItemEdit, ListEdit>();
  readonly #byWrite = new Map<WriteOperation, readonly ListEdit[]>();

  constructor(world: World) {
    this.#world = world;
  }

  put(_tab: CollectionTab, write: WriteOperation, calls: readonly ItemEdit[]): void {
    const edits = calls.flatMap((call) => this.#byCall.get(call) ?? []);
    this.#byWrite.set(write, edits);
  }

  add(page: Page): void {
    const id = `note${this.#noteIds.length}`;
    this.#noteIds.push(id);
    this.#write(page, id);
  }

  editNote(page: Page): void {
    const { random } = this.#world;
    const { tab } = page;
    // An id that the tab does not show makes a deleted note again, or one that another device has made too.
    const id = random.pick(random.chance(0.1) ? this.#noteIds : this.#noteIds.filter((each) => tab.items.has(each)));
    if (id === undefined || tab.isEditing(id) || random.chance(0.3)) return this.add(page);
    if (tab.items.has(id) && random.chance(0.4)) this.#edit(page, id, { kind: 'delete' }, 'a delete');
    else this.#write(page, id);
  }

  read({ name, tab }: Page): ShownList {
    const editing = new Set(tab.pending > 0 ? [counterId, ...this.#noteIds].filter((id) => tab.isEditing(id)) : []);
    const ids = [...tab.items.keys()].filter((id) => !editing.has(id));
    return { by: name, editing, items: new Map(ids.map((id) => [id, this.#item(tab, id)])) };
  }

  #item(tab: CollectionTab, id: string): ShownItem {
    const { title, count } = tab.items.get(id) ?? {};
    if (id !== counterId) {
      const titles = [title, ...(tab.conflicts(id).get('title') ?? [])];
      return { value: titles.join(' or '), edits: titles.flatMap((each) => this.#byTitle.get(each) ?? []) };
    }
    const { live } = tab.contextOf(id);
    const writes = this.#world.log.writesOf(prefix + id).filter(({ dot }) => dot !== undefined && has(live, dot));
    return { value: Number(count), edits: writes.flatMap((write) => this.#byWrite.get(write) ?? []) };
  }

  count(page: Page): void {
    if (page.tab.isEditing(counterId)) return;
    if (page.tab.items.has(counterId))
      this.#edit(page, counterId, { kind: 'increment', field: 'count', by: 1 }, 'an increment');
    else this.#edit(page, counterId, { kind: 'set', fields: { count: 0 } }, 'a start at 0');
  }

  #write(page: Page, id: string): void {
    const title = `t${this.#byTitle.size}`;
    const kind = page.tab.items.has(id) ? 'patch' : 'set';
    this.#byTitle.set(title, this.#edit(page, id, { kind, fields: { title } }, `the title ${title}`));
  }

  #edit({ name, tab }: Page, id: string, edit: Edit, what: string): ListEdit {
    const kind = edit.kind === 'delete' || edit.kind === 'increment' ? edit.kind : 'write';
    const shown = this.#item(tab, id).edits;
    const recorded = listEdit({ id, kind, name: `${what} from ${name} on ${dayOf(this.#world)}` }, shown);
    const call = { id, edit, fields: 'fields' in edit ? Object.keys(edit.fields) : [], isAcknowledged: false };
    this.#byCall.set(call, recorded);
    this.#world.note(`${id} gets ${recorded.name}`);
    if (shown.length > 1) this.#world.mark('item merged');
    tab.edit(call, false);
    return recorded;
  }
}
