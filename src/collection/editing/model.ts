/**
 * The items of a collection as a state machine without promises, timers or a store. Edits, watched changes and the outcomes of puts go in.
 * It merges them, and says what the user sees. When a put leaves is decided elsewhere (src/store/requests/write-order.ts).
 *
 *   edit ─► queue ─► putsOf(): one put for the edits of an item that leave ─► stored() or failed()
 *
 *   shown fields = the stored siblings, merged with the puts under way, with the queued edits applied
 *
 * The invariants: an edit is shown exactly once from `edit` on, unless it fails. Only an edit causes a put.
 */
import { OverloadedError, UnknownOutcomeError } from '../../api/errors.ts';
import type { Context } from '../../api/request-options.ts';
import { appended } from '../../core/basics/appended.ts';
import { utf8Of } from '../../core/basics/utf8.ts';
import type { Losers } from '../item/field.ts';
import { emptyItem } from '../item/item.ts';
import { readItem } from '../item/item-format.ts';
import { isMarker } from '../item/markers.ts';
import { seenStampsOf } from '../item/seen.ts';
import type { Stamp } from '../item/stamp.ts';
import { ItemReader, type Migrate } from '../item/upgrade.ts';
import { changedFields, type Fields, frozen, isIdenticalJson, isSameJson, patched } from '../json.ts';
import { collectionLimits as limits } from '../limits.ts';
import { changesNothing, type Edit, editedFields } from './edit.ts';
import { checkedSizeOf } from './item-limits.ts';
import { ItemSizes } from './item-sizes.ts';
import { areSeeds, ItemWriter, isCurrent } from './item-writer.ts';
import {
  emptyContext,
  isForgotten,
  joinStored,
  type KeyVersions,
  partOfStored,
  type StoredItem,
  storedByReceipt,
  storedItemOf,
} from './stored-item.ts';

/** A request for the store. The driver reports its end by `stored` or `failed`. */
export interface ItemPut {
  readonly id: string;
  readonly key: string;
  /** Undefined for a delete. */
  readonly value: Uint8Array | undefined;
  /** Undefined if this tab does not know the item. A write then replaces nothing, and for a delete the store reads the key first ([DEL-4]). */
  readonly context: Context | undefined;
  /** Set for a delete that leaves together with a later write of its item. Like that write, it succeeds without other nodes. */
  readonly precedesWrite?: true;
}

export interface MadePuts<Ticket> {
  readonly puts: readonly ItemPut[];
  /** Edits that could not be applied when their turn came, for example because the item was deleted meanwhile. */
  readonly refused: readonly { readonly ticket: Ticket; readonly error: unknown }[];
}

/** An edit that the model has taken, with what an undo needs. */
export interface Change {
  readonly id: string;
  readonly edit: Edit;
  readonly saw: readonly string[];
  /** The fields before and after the edit; undefined if there is no item. */
  readonly before: Fields | undefined;
  readonly after: Fields | undefined;
}

interface Queued<Ticket> {
  readonly edit: Edit;
  readonly ticket: Ticket;
  /** Of a delete: the siblings that the tab had then. Those in `edit.saw` are older if it is an undo. */
  readonly deletes?: readonly string[];
}

interface Flight<Ticket> {
  readonly put: ItemPut;
  readonly text: string | undefined;
  /** The dots of the siblings that the put replaces. */
  readonly replaces: readonly string[];
  /** Only of a delete without a context: whether it leaves this version. The others count as deleted while it reads the key. */
  readonly survivesDelete: ((text: string) => boolean) | undefined;
  readonly tickets: readonly Ticket[];
  /** Edits that change nothing, such as a later, equal set. They share the put's receipt, and are queued if it fails. */
  readonly followers: Queued<Ticket>[];
  attempts: number;
  /** `saved`: the next put need not wait for its receipt, mostly because the watch has shown its effect. `overtaken`: such a put has left. */
  stage: 'sent' | 'saved' | 'overtaken';
}

/** The state of an item that this tab has edited. */
interface Editing<Ticket> {
  readonly writer: ItemWriter;
  queue: Queued<Ticket>[];
  /** Puts without a receipt. More than one of them is unsaved only if the later one could not wait. */
  flights: Flight<Ticket>[];
}

const nothingStored: Omit<StoredItem, 'context'> = { texts: [], dots: [] };

/** `Ticket` is what the driver knows an edit by. */
export class CollectionModel<Ticket> {
  readonly reader: ItemReader;
  readonly #prefix: string;
  readonly #editor: string;
  readonly #stored = new Map<string, StoredItem>();
  readonly #editing = new Map<string, Editing<Ticket>>();
  readonly #items = new Map<string, Fields>();
  readonly #sizes = new ItemSizes(this.#items);
  readonly #unreadable = new Set<string>();
  /** The ids of the items that may have conflicts. */
  readonly #contested = new Set<string>();
  /** By id, the value of a seed that shows, and that no put has yet ([COLL-14]). */
  readonly #seeds = new Map<string, string>();
  #changed = new Set<string>();
  #pending = 0;

  /** `editor`: a name that no other model has, ever. */
  constructor(prefix: string, editor: string, migrate?: Migrate) {
    this.reader = new ItemReader(migrate);
    this.#prefix = prefix;
    this.#editor = editor;
  }

  /** The shown fields of each item, upgraded and frozen, in no order. An item keeps its object until its fields change. */
  get items(): ReadonlyMap<string, Fields> {
    return this.#items;
  }

  /** The ids of keys whose values are no JSON objects. */
  get unreadable(): ReadonlySet<string> {
    return this.#unreadable;
  }

  /** The state of each key without pending edits, also of deleted ones. */
  get storedItems(): ReadonlyMap<string, StoredItem> {
    return this.#stored;
  }

  /** The number of edits that have not ended. */
  get pending(): number {
    return this.#pending;
  }

  get hasChanged(): boolean {
    return this.#changed.size > 0;
  }

  /** The ids whose stored state, shown fields or conflicts may have changed since the last call. */
  takeChanged(): ReadonlySet<string> {
    const changed = this.#changed;
    this.#changed = new Set();
    return changed;
  }

  /** False if `losersOf` would find none. */
  isContested(id: string): boolean {
    return this.#contested.has(id);
  }

  /** The values that have lost against a concurrent write, once the queued edits are stored ([COLL-6]). */
  losersOf(id: string): Losers {
    return this.isContested(id) && this.#items.has(id) ? this.reader.losersOf(this.rehearse(id)) : new Map();
  }

  /** Shows a seed while the tab knows nothing of its key, until `hideSeed`. An edit stores it. `now`: wall time in ms. */
  showSeed(id: string, fields: Fields, now: number): void {
    this.preview(id, { kind: 'seed', fields });
    this.#seeds.set(id, this.#editingOf(id).writer.seedText(fields, now));
    this.#show(id);
    this.markSeeded(id);
  }

  /** After a seed, the item's delete leaves a tombstone, however the item was created ([COLL-14]). */
  markSeeded(id: string): void {
    if (this.#items.has(id)) this.#editingOf(id).writer.isSeeded = true;
  }

  hideSeed(id: string): void {
    if (this.#seeds.delete(id)) this.#show(id);
  }

  /** Whether the tab has no value of the key, other than a seed that only shows. */
  lacks(id: string): boolean {
    return this.isUnknown(id) || (!this.#items.has(id) && this.siblingsOf(id).length === 0);
  }

  /** Whether the tab has neither a state of the key nor an edit of it. It may show a seed. */
  isUnknown(id: string): boolean {
    return !this.#stored.has(id) && !this.hasEdits(id);
  }

  /** The latest state of a key, from the watch of the prefix. It has all puts of this tab that have a receipt ([PREFIX-8]). */
  watched(key: string, versions: KeyVersions): void {
    const id = key.slice(this.#prefix.length);
    const stored = storedItemOf(key, versions);
    const isEcho = !this.#stored.has(id) && this.#isOnlyPut(id, stored.texts);
    this.#sizes.loaded(stored.texts);
    if (isForgotten(key, stored)) this.#stored.delete(id);
    else this.#stored.set(id, stored);
    for (const flight of unsavedOf(this.#editing.get(id))) if (isSavedIn(stored, flight)) flight.stage = 'saved';
    if (isEcho) this.#changed.add(id);
    else this.#show(id);
  }

  /** Whether the siblings are just the put of a new item, with all its edits. The tab shows those fields already. */
  #isOnlyPut(id: string, texts: readonly string[]): boolean {
    const editing = this.#editing.get(id);
    if (editing?.flights.length !== 1 || editing.queue.length > 0 || texts.length !== 1) return false;
    return editing.flights[0]?.tickets.length === 1 && editing.flights[0].text === texts[0];
  }

  /** Whether the key has queued edits, and these are other versions than the tab has. */
  isNewsToQueue(key: string, { dots }: KeyVersions): boolean {
    if (this.#pending === 0) return false;
    const id = key.slice(this.#prefix.length);
    return Boolean(this.#editing.get(id)?.queue.length) && !isSameJson(dots, this.#stored.get(id)?.dots ?? []);
  }

  /** Whether an edit of the item has not ended. */
  hasEdits(id: string): boolean {
    const editing = this.#editing.get(id);
    return editing !== undefined && editing.queue.length + editing.flights.length > 0;
  }

  /** The fields that the item would have after the edit. Throws what `edit` would throw. */
  preview(id: string, edit: Edit): Fields | undefined {
    checkPending(this.#pending);
    const before = this.#items.get(id);
    const fields =
      edit.creates && before ? this.reader.read(this.rehearse(id, edit)).fields : this.#edited(id, before, edit);
    if (fields === undefined) return undefined;
    if (before === undefined && this.#items.size >= limits.items)
      throw new OverloadedError(
        `a collection can have at most ${limits.items} items: delete some, or use several prefixes`,
      );
    if (!this.#sizes.admit(id, checkedSizeOf(before, edit, fields)))
      throw new OverloadedError(
        `a collection can have at most ${limits.bytes} bytes of JSON: delete items, or keep large values in plain keys`,
      );
    return fields;
  }

  /**
   * Shows the edit, and queues it. The model keeps the edit's fields, and freezes them. Throws a MissingItemError, TypeError,
   * ValueTooLargeError or OverloadedError, and then has changed nothing.
   */
  edit(id: string, given: Edit, ticket: Ticket): Change {
    const before = this.#items.get(id);
    const saw = given.saw ?? this.siblingsOf(id);
    const creates = given.kind === 'set' && !given.undoes && before === undefined;
    const edit =
      'fields' in given ? { before: before ?? given.initial ?? {}, creates, ...given, saw } : { ...given, saw };
    const after = frozen(this.preview(id, edit));
    this.#setShown(id, after, false);
    if (edit.overtakes?.length || (edit.creates && before)) this.#contested.add(id);
    const editing = this.#editingOf(id);
    const queued = edit.kind === 'delete' ? { edit, ticket, deletes: this.siblingsOf(id) } : { edit, ticket };
    editing.queue = appended(editing.queue, queued);
    this.#pending += 1;
    const since = edit.undoes ?? saw;
    if (before === undefined) return { id, edit, saw: [...since, ...editing.writer.remains], before, after };
    return { id, edit, saw: since, before: edit.implied ? patched(before, edit.implied) : before, after };
  }

  /**
   * Takes a set that needs no put of its own. Returns undefined for any other edit. If the result has a `context`, the item is
   * stored, and the set has ended. Otherwise the set ends with the put under way.
   */
  skip(
    id: string,
    edit: Edit,
    ticket: Ticket,
    maySkip: () => boolean,
  ): { change: Change; context: Context | undefined } | undefined {
    if (edit.kind !== 'set' || edit.creates || edit.isBlind) return undefined;
    const fields = this.#items.get(id);
    const change = { id, edit, saw: [], before: fields, after: fields };
    const context = (): Context => this.#stored.get(id)?.context ?? emptyContext(this.#prefix + id);
    if (edit.base && isSameJson(edit.base, edit.fields) && fields === undefined) return { change, context: context() };
    const { queue = [], flights = [] } = this.#editing.get(id) ?? {};
    if (fields === undefined || queue.length > 0 || !changesNothing(edit, fields) || !maySkip()) return undefined;
    const flight = flights.findLast(({ stage }) => stage !== 'overtaken');
    if (flight === undefined) return { change, context: context() };
    flight.followers.push({ edit: { before: fields, ...edit }, ticket });
    this.#pending += 1;
    return { change, context: undefined };
  }

  /** The siblings that the key would have after a put of the queued edits, and of `further` ones. Costs as much as that put. */
  rehearse(id: string, ...further: readonly Edit[]): readonly string[] {
    const edits = [...(this.#editing.get(id)?.queue ?? []).map(({ edit }) => edit), ...further];
    const siblings = this.siblingsOf(id);
    if (edits.length === 0) return siblings;
    // The time only orders the put among concurrent ones.
    const { text, errors } = this.#editingOf(id).writer.copy().write(siblings, edits, 0);
    if (errors.size === edits.length) return siblings;
    return text === undefined ? [] : [text];
  }

  /** As `ItemWriter.sightOf`. */
  sightOf(id: string, siblings: readonly string[]): (stamp: Stamp) => boolean {
    return this.#editingOf(id).writer.sightOf(siblings);
  }

  /** The edits that a put under way has. */
  ticketsOf(put: ItemPut): readonly Ticket[] {
    return this.#flightOf(put).tickets;
  }

  /**
   * Whether the item's next put must wait for an unsaved one. If the page is ending, only a delete makes it wait: puts merge, but a delete
   * needs the context of the put before it, and the reverse.
   */
  isBusy(id: string, isPageEnding: boolean): boolean {
    const editing = this.#editing.get(id);
    if (!editing?.flights.length) return false;
    const flights = unsavedOf(editing);
    if (flights.length === 0) return false;
    const hasDelete =
      flights.some(({ text }) => text === undefined) || editing.queue.some(({ edit }) => edit.kind === 'delete');
    return hasDelete || !isPageEnding;
  }

  /**
   * The puts of the item's queued edits, up to the last of `leaving`. `now`: wall time in ms. A put replaces only versions that the tab has. So
   * the delete of an item that has not loaded is a request of its own.
   */
  putsOf(id: string, leaving: readonly Ticket[], now: number): MadePuts<Ticket> {
    const editing = this.#editingOf(id);
    const leaves = new Set(leaving);
    const queue = editing.queue.splice(0, editing.queue.findLastIndex(({ ticket }) => leaves.has(ticket)) + 1);
    const firstWrite = queue.findIndex(({ edit }) => edit.kind !== 'delete');
    if (firstWrite <= 0 || this.#stored.has(id)) return this.#putOf(id, queue, now);
    const deletes = this.#putOf(id, queue.splice(0, firstWrite), now, true);
    const { puts, refused } = this.#putOf(id, queue, now);
    return { puts: [...deletes.puts, ...puts], refused };
  }

  /** The put has a receipt with this context. Returns the edits that have succeeded. */
  stored(put: ItemPut, context: Context): readonly Ticket[] {
    const flight = this.#flightOf(put);
    const known = this.#stored.get(put.id);
    if (flight.stage !== 'sent' && known?.texts.length === 1 && known.texts[0] === flight.text && flight.attempts === 1)
      return this.#end(flight);
    const written = storedByReceipt(put.key, flight.text, context);
    if (flight.stage !== 'sent' && written.dots.some((dot) => known?.dots.includes(dot))) return this.#end(flight);
    // The driver may take the receipt before the watch's result of the same moment.
    this.#stored.set(put.id, known ? joinStored(put.key, known, written) : written);
    const tickets = this.#end(flight);
    this.#show(put.id);
    return tickets;
  }

  /** Whether the same put must be sent again after this error ([COLL-7]). Otherwise it has `failed`. */
  repeats(put: ItemPut, error: unknown): boolean {
    const flight = this.#flightOf(put);
    // A repeat is a new write, which the later puts have not replaced.
    const mayRepeat = flight.attempts < limits.putAttempts && flight.stage !== 'overtaken';
    if (!(error instanceof UnknownOutcomeError) || !mayRepeat) return false;
    flight.stage = 'sent';
    flight.attempts += 1;
    return true;
  }

  /** Takes back the edits of these items that have not been sent, and returns them. */
  dropQueued(ids: Iterable<string> = this.#editing.keys()): Ticket[] {
    const tickets = [...ids].flatMap((id) => {
      const queue = this.#editingOf(id).queue.splice(0);
      if (queue.length > 0) this.#show(id);
      return queue.map(({ ticket }) => ticket);
    });
    this.#pending -= tickets.length;
    return tickets;
  }

  /** No put if all edits are refused. */
  #putOf(id: string, queue: readonly Queued<Ticket>[], now: number, precedesWrite = false): MadePuts<Ticket> {
    if (queue.length === 0) return { puts: [], refused: [] };
    const editing = this.#editingOf(id);
    const edits = queue.map(({ edit }) => edit);
    const deletes = queue.at(-1)?.deletes;
    const isReplaced = deletes?.length ? this.#seenWith(id, deletes) : () => true;
    const { text, errors } = editing.writer.write(this.siblingsOf(id).filter(isReplaced), edits, now);
    const all = queue.map(({ ticket }) => ticket);
    const tickets = errors.size > 0 ? all.filter((_, at) => !errors.has(at)) : all;
    // A delete ends the earlier edits of its put, so these do not need the item.
    const followers = deletes ? queue.filter((_, at) => errors.has(at)) : [];
    const refused = errors.size > followers.length ? refusedAmong(all, errors) : [];
    this.#pending -= refused.length;
    if (tickets.length === 0) this.#show(id);
    if (tickets.length === 0) return { puts: [], refused };

    const key = this.#prefix + id;
    const known = areSeeds(edits) ? undefined : this.#survivingPartOf(id);
    const stored = known && partOfStored(key, known, isReplaced);
    const undoesOwnSet = text === undefined && edits.some(({ kind }) => kind !== 'delete');
    // The item has come since the delete's call. Only the store can tell whether one of its later writes has brought it.
    const needsRead = text === undefined && deletes?.length === 0 && Boolean(this.#stored.get(id)?.texts.length);
    const put: ItemPut = {
      id,
      key,
      value: text === undefined ? undefined : utf8Of(text),
      context: needsRead ? undefined : (stored?.context ?? (undoesOwnSet ? emptyContext(key) : undefined)),
      ...(precedesWrite && { precedesWrite }),
    };
    for (const earlier of editing.flights) if (earlier.stage === 'saved') earlier.stage = 'overtaken';
    const flight: Flight<Ticket> = {
      put,
      text,
      replaces: stored?.dots ?? [],
      survivesDelete: isBlindDelete(put) ? editing.writer.fromNowOn() : undefined,
      tickets,
      followers,
      attempts: 1,
      stage: 'sent',
    };
    // The watch shows no delete that replaces nothing.
    if (isSavedIn(stored ?? nothingStored, flight)) flight.stage = 'saved';
    // The store reads the key before such a delete, which needs the network. Later puts do not wait for that, and they survive the delete.
    if (isBlindDelete(put)) flight.stage = 'saved';
    editing.flights = appended(editing.flights, flight);
    if (errors.size > 0) this.#show(id);
    return { puts: [put], refused };
  }

  /** Says which versions a tab with these siblings had seen. A delete leaves the others, however long it has waited ([COLL-8]). */
  #seenWith(id: string, siblings: readonly string[]): (text: string) => boolean {
    const hasSeen = this.sightOf(id, siblings);
    return (text) => siblings.includes(text) || seenStampsOf(readItem([text]) ?? emptyItem()).every(hasSeen);
  }

  #end(flight: Flight<Ticket>): Ticket[] {
    const { id } = flight.put;
    const editing = this.#editingOf(id);
    editing.flights = editing.flights.filter((other) => other !== flight);
    const tickets = [...flight.tickets, ...flight.followers.map(({ ticket }) => ticket)];
    this.#pending -= tickets.length;
    return tickets;
  }

  /** Takes back the edits of the put. `queued`: the edits that have counted on it, and now need a put of their own. */
  failed(put: ItemPut): { failed: Ticket[]; queued: Ticket[] } {
    const flight = this.#flightOf(put);
    const { id } = flight.put;
    const withPut = this.reader.read(this.siblingsOf(id)).fields ?? {};
    const editing = this.#editingOf(id);
    // Behind a later put, the followers would take back its edits.
    const followers =
      flight.stage !== 'overtaken' && flight === editing.flights.at(-1) ? flight.followers.splice(0) : [];
    editing.queue.unshift(...followers);
    const failed = this.#end(flight);
    // A queued set or patch has counted on the fields of the failed put, and would leave them out of its own.
    const names = changedFields(withPut, this.reader.read(this.siblingsOf(id)).fields ?? {});
    editing.queue = editing.queue.map(({ edit, ...queued }) => ({
      ...queued,
      edit: { ...edit, takenBack: [...(edit.takenBack ?? []), ...names] },
    }));
    this.#show(id);
    return { failed, queued: followers.map(({ ticket }) => ticket) };
  }

  /** The values that the key will have once the puts under way are stored. A put that the watch has already brought is there twice. */
  siblingsOf(id: string): readonly string[] {
    const { texts, dots } = this.#survivingPartOf(id) ?? nothingStored;
    const flight = unsavedOf(this.#editing.get(id)).at(-1);
    const seed = this.#seeds.get(id);
    if (flight === undefined) return seed === undefined || this.#stored.has(id) ? texts : [seed];
    const replaced = new Set<string | undefined>(flight.replaces);
    const others = texts.filter((_, at) => !replaced.has(dots[at]));
    return flight.text === undefined ? others : [flight.text, ...others];
  }

  /** The stored state without the versions that a delete under way will find. An edit that merged one of them would keep its fields. */
  #survivingPartOf(id: string): StoredItem | undefined {
    const stored = this.#stored.get(id);
    const survivesDelete =
      stored && this.#editing.get(id)?.flights.findLast((flight) => flight.survivesDelete)?.survivesDelete;
    return survivesDelete ? partOfStored(this.#prefix + id, stored, survivesDelete) : stored;
  }

  #edited(id: string, before: Fields | undefined, edit: Edit): Fields | undefined {
    const fields = editedFields(id, before, edit);
    return fields && this.reader.upgraded(fields);
  }

  #show(id: string): void {
    const siblings = this.siblingsOf(id);
    const queue = this.#editing.get(id)?.queue ?? [];
    // Only its put shows how an edit merges with versions that it has not seen.
    const isOvertaken = queue.some(({ edit }) => !isCurrent(edit, siblings) || edit.overtakes || edit.creates);
    let { fields, isPlain } = this.reader.read(isOvertaken ? this.rehearse(id) : siblings);
    for (const { edit } of isOvertaken ? [] : queue) {
      try {
        fields = this.#edited(id, fields, edit);
      } catch {
        // The edit is refused when its turn comes.
      }
    }
    if (isPlain) this.#contested.delete(id);
    else this.#contested.add(id);
    this.#setShown(
      id,
      frozen(fields),
      fields === undefined && siblings.length > 0 && !siblings.some(isMarker) && queue.length === 0,
    );
  }

  #setShown(id: string, fields: Fields | undefined, isUnreadable: boolean): void {
    this.#changed.add(id);
    this.#sizes.changed(id);
    if (isUnreadable) this.#unreadable.add(id);
    else this.#unreadable.delete(id);
    const before = this.#items.get(id);
    if (fields === undefined) this.#items.delete(id);
    else if (before === undefined || !isIdenticalJson(before, fields)) this.#items.set(id, fields);
  }

  #editingOf(id: string): Editing<Ticket> {
    const known = this.#editing.get(id);
    if (known) return known;
    const editing = { writer: new ItemWriter(id, this.#editor, this.reader.migrate), queue: [], flights: [] };
    this.#editing.set(id, editing);
    return editing;
  }

  #flightOf(put: ItemPut): Flight<Ticket> {
    const flight = this.#editing.get(put.id)?.flights.find((each) => each.put === put);
    if (flight === undefined) throw new Error('a put ends once');
    return flight;
  }
}

const refusedAmong = <Ticket>(tickets: readonly Ticket[], errors: ReadonlyMap<number, unknown>) =>
  tickets.flatMap((ticket, at) => (errors.has(at) ? [{ ticket, error: errors.get(at) }] : []));

const isBlindDelete = ({ value, context }: ItemPut): boolean => value === undefined && context === undefined;

const unsavedOf = <Ticket>(editing: Editing<Ticket> | undefined): Flight<Ticket>[] =>
  editing?.flights.filter(({ stage }) => stage === 'sent') ?? [];

/** The state cannot tell a repeat from the first attempt, or say what a delete without a context will remove. */
function isSavedIn({ texts, dots }: Omit<StoredItem, 'context'>, flight: Flight<unknown>): boolean {
  const { put, text, replaces, attempts } = flight;
  if (attempts > 1 || isBlindDelete(put) || dots.some((dot) => replaces.includes(dot))) return false;
  return text === undefined || texts.includes(text);
}

/** Throws an OverloadedError if no further edit may begin beside so many. */
export function checkPending(pending: number): void {
  if (pending >= limits.pendingEdits)
    throw new OverloadedError(
      `${limits.pendingEdits} edits of this collection have no receipt yet: await some of them`,
    );
}
