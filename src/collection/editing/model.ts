/**
 * A collection as a state machine without promises, timers or a store. Edits, watched changes and the outcomes of puts go in;
 * `ready` gives the puts to send and the edits that have ended. `openCollection` and the simulator both drive it.
 *
 *   edit ─► queue ─► ready(): one put for all queued edits of an item ─► stored() or failed() ─► outcomes
 *
 *   shown fields = the stored siblings, merged with the puts under way, with the queued edits applied
 *
 * The invariants: an edit is shown exactly once from `edit` on, unless it fails ([COLL-3]). Only an edit causes a put ([COLL-2]).
 */
import { OverloadedError, UnknownOutcomeError } from '../../api/errors.ts';
import type { Context } from '../../api/request-options.ts';
import { Pause } from '../../async/pacing.ts';
import { utf8Of } from '../../core/basics/utf8.ts';
import { conflictsOf, emptyItem, seenStampsOf } from '../item/item.ts';
import { isSeedText, readFields, readItem } from '../item/item-format.ts';
import { isMarker } from '../item/markers.ts';
import type { Stamp } from '../item/stamp.ts';
import { differingFields, type Fields, frozen, isIdenticalJson, isSameJson, patched } from '../json.ts';
import { collectionLimits as limits } from '../limits.ts';
import { Backlog } from './backlog.ts';
import { changesNothing, type Edit, editedFields } from './edit.ts';
import type { Turn } from './edit-order.ts';
import { checkedSizeOf } from './item-limits.ts';
import { ItemSizes } from './item-sizes.ts';
import { areSeeds, ItemWriter } from './item-writer.ts';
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
  /** Whether many puts were due together with this one. They share pages, and single puts pass them ([PAGE-1], [OVR-1]). */
  readonly isBulk: boolean;
  /** Set for a delete that leaves together with a later write of its item. Like that write, it succeeds without other nodes ([COLL-34]). */
  readonly precedesWrite?: true;
}

export interface CollectionReady<Ticket> {
  readonly puts: readonly ItemPut[];
  /** Edits that could not be applied when their turn came, for example because the item was deleted meanwhile. */
  readonly refused: readonly { readonly ticket: Ticket; readonly error: unknown }[];
  /** When to call `ready` again, or infinity. */
  readonly wakeAt: number;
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
  readonly turn?: Turn | undefined;
  /** Of a delete: the siblings that the tab had then. Those in `edit.saw` are older if it is an undo. */
  readonly deletes?: readonly string[];
}

interface Flight<Ticket> {
  readonly put: ItemPut;
  readonly text: string | undefined;
  /** The dots of the siblings that the put replaces. */
  readonly replaces: readonly string[];
  /** Only of a delete without a context: whether it leaves this version. The others count as deleted while it reads the key. */
  readonly spares: ((text: string) => boolean) | undefined;
  readonly tickets: readonly Ticket[];
  readonly turns: readonly Turn[];
  /** Later sets that change nothing. They share the put's receipt, and are queued if it fails. */
  readonly followers: Queued<Ticket>[];
  attempts: number;
  /** `saved`: the next put need not wait for its receipt, mostly because the watch has shown its effect. `overtaken`: such a put has left. */
  stage: 'sent' | 'saved' | 'overtaken';
}

/** The state of an item that this tab has edited. */
interface Editing<Ticket> {
  readonly writer: ItemWriter;
  queue: Queued<Ticket>[];
  /** Puts without a receipt. More than one of them is unsaved only after a flush. */
  flights: Flight<Ticket>[];
  /** Begins when a put is sent. */
  readonly pause: Pause;
  /** For the put that is due. */
  isBulk: boolean;
}

/** `Ticket` is what the driver knows an edit by. */
export class CollectionModel<Ticket> {
  readonly #prefix: string;
  readonly #editor: string;
  readonly #stored = new Map<string, StoredItem>();
  readonly #editing = new Map<string, Editing<Ticket>>();
  /** Items with queued edits, except those in the backlog. */
  readonly #queued = new Set<string>();
  readonly #backlog = new Backlog({
    isUnsaved: (id) => unsavedOf(this.#editing.get(id)).length > 0,
    isEarly: (id) => this.#isEarly(id),
  });
  readonly #items = new Map<string, Fields>();
  readonly #sizes = new ItemSizes(this.#items);
  readonly #unreadable = new Set<string>();
  #changed = new Set<string>();
  /** Puts for the next `ready`: repeats, and those that have left the backlog early. */
  readonly #outbox: ItemPut[] = [];
  readonly #refused: { ticket: Ticket; error: unknown }[] = [];
  #pending = 0;

  /** `editor`: a name that no other model has, ever. */
  constructor(prefix: string, editor: string) {
    this.#prefix = prefix;
    this.#editor = editor;
  }

  /** The shown fields of each item, frozen, in no order. An item keeps its object until its fields change. */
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

  /** The ids whose stored state, shown fields or conflicts may have changed since the last call. */
  takeChanged(): ReadonlySet<string> {
    const changed = this.#changed;
    this.#changed = new Set();
    return changed;
  }

  /** The values that have lost against a concurrent write, by field ([COLL-6]). A queued write of a field ends its conflict. */
  conflicts(id: string): Map<string, unknown[]> {
    const item = this.#items.has(id) ? readItem(this.siblingsOf(id)) : undefined;
    const conflicts = item ? conflictsOf(item) : new Map<string, unknown[]>();
    for (const { edit } of this.#editing.get(id)?.queue ?? []) {
      if (edit.kind === 'patch') for (const name of Object.keys(edit.fields)) conflicts.delete(name);
      else if (edit.kind === 'unset') conflicts.delete(edit.field);
    }
    return conflicts;
  }

  /** The latest state of a key, from the watch of the prefix. It has all puts of this tab that have a receipt ([PREFIX-8]). */
  watched(key: string, versions: KeyVersions): void {
    const id = key.slice(this.#prefix.length);
    const stored = storedItemOf(key, versions);
    this.#leaveBacklogBefore(id, stored);
    this.#sizes.loaded(stored.texts);
    if (isForgotten(key, stored)) this.#stored.delete(id);
    else this.#stored.set(id, stored);
    for (const flight of unsavedOf(this.#editing.get(id))) if (isSavedIn(stored, flight)) flight.stage = 'saved';
    this.#show(id);
  }

  /** A put that was due before other versions arrived is concurrent with them, so it is made without them ([COLL-6], [COLL-8]). */
  #leaveBacklogBefore(id: string, { dots }: StoredItem): void {
    const dueAt = this.#backlog.dueAt(id);
    if (dueAt === undefined || isSameJson(dots, this.#stored.get(id)?.dots ?? []) || this.#isEarly(id)) return;
    this.#backlog.remove(id);
    this.#outbox.push(...this.#send(id, dueAt));
  }

  /** The fields that the item would have after the edit. Throws what `edit` would throw. */
  preview(id: string, edit: Edit): Fields | undefined {
    checkPending(this.#pending);
    const before = this.#items.get(id);
    const fields = editedFields(id, before, edit);
    if (fields === undefined) return undefined;
    if (before === undefined && this.#items.size >= limits.items)
      throw new OverloadedError(`a collection has at most ${limits.items} items: delete some, or use several prefixes`);
    if (!this.#sizes.admit(id, checkedSizeOf(before, edit, fields)))
      throw new OverloadedError(
        `a collection has at most ${limits.bytes} bytes of JSON: delete items, or keep large values in plain keys`,
      );
    return fields;
  }

  /**
   * Shows the edit, and queues it. The model keeps the edit's fields, and freezes them. With `isPaced` false, the put does not wait for
   * `paceMs`. With a `turn`, a delete waits for the earlier writes of the store. Throws a MissingItemError, TypeError, ValueTooLargeError or
   * OverloadedError, and then has changed nothing.
   */
  edit(id: string, given: Edit, ticket: Ticket, isPaced = true, turn?: Turn): Change {
    const before = this.#items.get(id);
    const saw = given.saw ?? this.siblingsOf(id);
    const edit = 'fields' in given ? { before: before ?? given.initial ?? {}, ...given, saw } : { ...given, saw };
    const after = frozen(this.preview(id, edit));
    this.#setShown(id, after, false);
    const editing = this.#editingOf(id);
    if (edit.kind === 'delete') turn?.replaces(editing.queue.map((earlier) => earlier.turn));
    editing.queue.push({ edit, ticket, turn, ...(edit.kind === 'delete' && { deletes: this.siblingsOf(id) }) });
    if (!isPaced) editing.pause.skip();
    this.#backlog.remove(id);
    this.#queued.add(id);
    this.#pending += 1;
    if (before === undefined) return { id, edit, saw: [...saw, ...editing.writer.remains], before, after };
    return { id, edit, saw, before: edit.implied ? patched(before, edit.implied) : before, after };
  }

  /**
   * Takes a set that needs no put of its own ([COLL-32]). Returns undefined for any other edit. If the result has a `context`, the item is
   * stored, and the set has ended. Otherwise the set ends with the put under way.
   */
  skip(
    id: string,
    edit: Edit,
    ticket: Ticket,
    maySkip: () => boolean,
  ): { change: Change; context: Context | undefined } | undefined {
    // The author of a blind set has not seen the item, and means to create it.
    if (edit.kind !== 'set' || edit.isBlind) return undefined;
    const fields = this.#items.get(id);
    const { queue = [], flights = [] } = this.#editing.get(id) ?? {};
    if (fields === undefined || queue.length > 0 || !changesNothing(edit, fields) || !maySkip()) return undefined;
    // A seed loses against every edit, so a set that confirms one must be stored ([COLL-14]).
    if (this.siblingsOf(id).every(isSeedText)) return undefined;
    const change = { id, edit, saw: [], before: fields, after: fields };
    const flight = flights.findLast(({ stage }) => stage !== 'overtaken');
    if (flight === undefined)
      return { change, context: this.#stored.get(id)?.context ?? emptyContext(this.#prefix + id) };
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

  /** Whether an item whose id begins like this waits in the backlog. */
  hasBacklog(idPrefix: string): boolean {
    for (const id of this.#backlog.ids()) if (id.startsWith(idPrefix)) return true;
    return false;
  }

  /** The number of the item's puts under way, without deletes. */
  putsOf(id: string): number {
    return this.#editing.get(id)?.flights.filter(({ text }) => text !== undefined).length ?? 0;
  }

  /** The edits that a put under way has. */
  ticketsOf(put: ItemPut): readonly Ticket[] {
    return this.#flightOf(put).tickets;
  }

  /** Whether a delete may be waiting for the writes of other collections. */
  get hasWaitingDeletes(): boolean {
    return this.#backlog.hasDeletes;
  }

  /** Call it after each input. `now`: wall time in ms. A flush sends all that can be sent, because the tab is about to close. */
  ready(now: number, isFlush = false, unsavedMax = Number.POSITIVE_INFINITY): CollectionReady<Ticket> {
    const due: string[] = [];
    let wakeAt = Number.POSITIVE_INFINITY;
    for (const id of this.#queued) {
      const editing = this.#editingOf(id);
      if (isFlush ? !canOvertake(editing, unsavedMax) : unsavedOf(editing).length > 0) continue;
      if (!isFlush && editing.pause.isOn(now)) wakeAt = Math.min(wakeAt, editing.pause.endsAt);
      else due.push(id);
    }
    for (const id of due) this.#queued.delete(id);
    const puts = this.#leave(this.#outbox.splice(0));
    for (const id of due) {
      this.#editingOf(id).isBulk = due.length >= limits.putsInBulk;
      const mustWait = due.length > limits.putsAtOnce || this.#isEarly(id);
      if (mustWait) this.#backlog.add(id, now, this.#queuedDelete(id) !== undefined);
      else puts.push(...this.#leave(this.#send(id, now)));
    }
    const released = this.#backlog.release(isFlush, (id, dueAt) => this.#leave(this.#send(id, dueAt)));
    return { puts: puts.concat(released), refused: this.#refused.splice(0), wakeAt };
  }

  /** `ready` returns these puts, so later deletes may follow them. */
  #leave(puts: ItemPut[]): ItemPut[] {
    for (const put of puts) for (const turn of this.#flightOf(put).turns) turn.end();
    return puts;
  }

  /** Set if the item's next put is a delete. */
  #queuedDelete(id: string): Queued<Ticket> | undefined {
    const last = this.#editing.get(id)?.queue.at(-1);
    return last?.edit.kind === 'delete' ? last : undefined;
  }

  #isEarly(id: string): boolean {
    return this.#queuedDelete(id)?.turn?.isEarly ?? false;
  }

  /** The put has a receipt with this context. Returns the edits that have succeeded. */
  stored(put: ItemPut, context: Context): readonly Ticket[] {
    const flight = this.#flightOf(put);
    const written = storedByReceipt(put.key, flight.text, context);
    const known = this.#stored.get(put.id);
    const isShown = flight.stage !== 'sent' && written.dots.some((dot) => known?.dots.includes(dot));
    if (isShown) return this.#end(flight);
    // The driver may take the receipt before the watch's result of the same moment.
    this.#stored.set(put.id, known ? joinStored(put.key, known, written) : written);
    const tickets = this.#end(flight);
    this.#show(put.id);
    return tickets;
  }

  /** Returns the edits that have failed, and takes them back. Returns none if `ready` will give the same put again ([COLL-7]). */
  failed(put: ItemPut, error: unknown): readonly Ticket[] {
    const flight = this.#flightOf(put);
    // A repeat is a new write, which the later puts have not replaced.
    const mayRepeat = flight.attempts < limits.putAttempts && flight.stage !== 'overtaken';
    if (!(error instanceof UnknownOutcomeError) || !mayRepeat) return this.#takeBack(flight);
    flight.stage = 'sent';
    flight.attempts += 1;
    this.#outbox.push(put);
    // Later edits of the item wait for the repeat.
    if (this.#backlog.remove(put.id)) this.#queued.add(put.id);
    return [];
  }

  /** Takes back the edits of these items that have not been sent, and returns them. */
  dropQueued(ids = [...this.#backlog.ids(), ...this.#queued]): Ticket[] {
    const tickets = ids.flatMap((id) => {
      this.#queued.delete(id);
      this.#backlog.remove(id);
      const queue = this.#editingOf(id).queue.splice(0);
      this.#show(id);
      return queue.map(({ ticket }) => ticket);
    });
    this.#pending -= tickets.length;
    return tickets;
  }

  /** A put replaces only versions that the tab has. So the delete of an item that has not loaded is a request of its own ([COLL-34]). */
  #send(id: string, now: number): ItemPut[] {
    const queue = this.#editingOf(id).queue.splice(0);
    const firstWrite = queue.findIndex(({ edit }) => edit.kind !== 'delete');
    if (firstWrite <= 0 || this.#stored.has(id)) return this.#putOf(id, queue, now);
    const deletes = queue.splice(0, firstWrite);
    return [...this.#putOf(id, deletes, now, true), ...this.#putOf(id, queue, now)];
  }

  /** None if all edits are refused. */
  #putOf(id: string, queue: readonly Queued<Ticket>[], now: number, precedesWrite = false): ItemPut[] {
    const editing = this.#editingOf(id);
    const edits = queue.map(({ edit }) => edit);
    const deletes = queue.at(-1)?.deletes;
    const isReplaced = deletes?.length ? this.#seenWith(id, deletes) : () => true;
    const { text, errors } = editing.writer.write(this.siblingsOf(id).filter(isReplaced), edits, now);
    const tickets: Ticket[] = [];
    for (const [at, { ticket }] of queue.entries()) {
      if (errors.has(at)) this.#refused.push({ ticket, error: errors.get(at) });
      else tickets.push(ticket);
    }
    this.#pending -= errors.size;
    if (tickets.length === 0) this.#show(id);
    if (tickets.length === 0) return [];

    const key = this.#prefix + id;
    const known = areSeeds(edits) ? undefined : this.#sparedPartOf(id);
    const stored = known && partOfStored(key, known, isReplaced);
    const undoesOwnSet = text === undefined && edits.some(({ kind }) => kind !== 'delete');
    // The item has come since the delete's call. Only the store can tell whether one of its later writes has brought it.
    const needsRead = text === undefined && deletes?.length === 0 && Boolean(this.#stored.get(id)?.texts.length);
    const put: ItemPut = {
      id,
      key,
      value: text === undefined ? undefined : utf8Of(text),
      context: needsRead ? undefined : (stored?.context ?? (undoesOwnSet ? emptyContext(key) : undefined)),
      isBulk: editing.isBulk,
      ...(precedesWrite && { precedesWrite }),
    };
    for (const earlier of editing.flights) if (earlier.stage === 'saved') earlier.stage = 'overtaken';
    const flight: Flight<Ticket> = {
      put,
      text,
      replaces: stored?.dots ?? [],
      spares: isBlindDelete(put) ? editing.writer.fromNowOn() : undefined,
      tickets,
      turns: queue.flatMap(({ turn }) => turn ?? []),
      followers: [],
      attempts: 1,
      stage: 'sent',
    };
    // The watch shows no delete that replaces nothing.
    if (isSavedIn(stored ?? { texts: [], dots: [] }, flight)) flight.stage = 'saved';
    // The store reads the key before such a delete, which needs the network. Later puts do not wait for that, and the delete spares them ([DEL-13]).
    if (isBlindDelete(put)) flight.stage = 'saved';
    editing.flights.push(flight);
    editing.pause.begin(now);
    if (errors.size > 0) this.#show(id);
    return [put];
  }

  /** Says which versions a tab with these siblings had seen. A delete leaves the others, however long it has waited ([COLL-8]). */
  #seenWith(id: string, siblings: readonly string[]): (text: string) => boolean {
    const hasSeen = this.sightOf(id, siblings);
    return (text) => siblings.includes(text) || seenStampsOf(readItem([text]) ?? emptyItem()).every(hasSeen);
  }

  #end(flight: Flight<Ticket>): readonly Ticket[] {
    const { id } = flight.put;
    const editing = this.#editingOf(id);
    editing.flights = editing.flights.filter((other) => other !== flight);
    const tickets = [...flight.tickets, ...flight.followers.map(({ ticket }) => ticket)];
    this.#pending -= tickets.length;
    return tickets;
  }

  /** A queued set has counted on the fields of the failed put, and would leave them out of its own. */
  #takeBack(flight: Flight<Ticket>): readonly Ticket[] {
    const { id } = flight.put;
    const withPut = readFields(this.siblingsOf(id)) ?? {};
    const editing = this.#editingOf(id);
    // Behind a later put, the followers would take back its edits.
    if (flight.followers.length > 0 && flight.stage !== 'overtaken' && flight === editing.flights.at(-1)) {
      editing.queue.unshift(...flight.followers.splice(0));
      this.#backlog.remove(id);
      this.#queued.add(id);
    }
    const tickets = this.#end(flight);
    const names = differingFields(withPut, readFields(this.siblingsOf(id)) ?? {});
    editing.queue = editing.queue.map(({ edit, ...queued }) => ({
      ...queued,
      edit: edit.kind === 'set' ? { ...edit, takenBack: [...(edit.takenBack ?? []), ...names] } : edit,
    }));
    this.#show(id);
    return tickets;
  }

  /** The values that the key will have once the puts under way are stored. A put that the watch has already brought is there twice. */
  siblingsOf(id: string): readonly string[] {
    const { texts = [], dots = [] } = this.#sparedPartOf(id) ?? {};
    const flight = unsavedOf(this.#editing.get(id)).at(-1);
    if (flight === undefined) return texts;
    const replaced = new Set<string | undefined>(flight.replaces);
    const others = texts.filter((_, at) => !replaced.has(dots[at]));
    return flight.text === undefined ? others : [flight.text, ...others];
  }

  /** The stored state without the versions that a delete under way will find. An edit that merged one of them would keep its fields. */
  #sparedPartOf(id: string): StoredItem | undefined {
    const stored = this.#stored.get(id);
    const spares = this.#editing.get(id)?.flights.findLast((flight) => flight.spares)?.spares;
    return stored && spares ? partOfStored(this.#prefix + id, stored, spares) : stored;
  }

  #show(id: string): void {
    const siblings = this.siblingsOf(id);
    const queue = this.#editing.get(id)?.queue ?? [];
    let fields = readFields(siblings);
    for (const { edit } of queue) {
      try {
        fields = editedFields(id, fields, edit);
      } catch {
        // The edit is refused when its turn comes.
      }
    }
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
    const editing = this.#editing.get(id) ?? {
      writer: new ItemWriter(id, this.#editor),
      queue: [],
      flights: [],
      pause: new Pause(limits.paceMs),
      isBulk: false,
    };
    this.#editing.set(id, editing);
    return editing;
  }

  #flightOf(put: ItemPut): Flight<Ticket> {
    const flight = this.#editing.get(put.id)?.flights.find((each) => each.put === put);
    if (flight === undefined) throw new Error('a put ends once');
    return flight;
  }
}

const isBlindDelete = ({ value, context }: ItemPut): boolean => value === undefined && context === undefined;

const unsavedOf = <Ticket>(editing: Editing<Ticket> | undefined): Flight<Ticket>[] =>
  editing?.flights.filter(({ stage }) => stage === 'sent') ?? [];

/** The state cannot tell a repeat from the first attempt, or say what a delete without a context will remove. */
function isSavedIn({ texts, dots }: Omit<StoredItem, 'context'>, flight: Flight<unknown>): boolean {
  const { put, text, replaces, attempts } = flight;
  if (attempts > 1 || isBlindDelete(put) || dots.some((dot) => replaces.includes(dot))) return false;
  return text === undefined || texts.includes(text);
}

/** Two puts of an item may be unsaved at once, since they merge. A delete needs the context of the put before it, and the reverse. */
function canOvertake(editing: Editing<unknown>, unsavedMax: number): boolean {
  const { queue } = editing;
  const flights = unsavedOf(editing);
  if (flights.length === 0) return true;
  if (flights.length >= unsavedMax) return false;
  return flights.every(({ text }) => text !== undefined) && queue.every(({ edit }) => edit.kind !== 'delete');
}

/** Throws an OverloadedError if no further edit may begin beside so many. */
export function checkPending(pending: number): void {
  if (pending >= limits.pendingEdits)
    throw new OverloadedError(`${limits.pendingEdits} edits of this collection have no receipt yet: await some`);
}
