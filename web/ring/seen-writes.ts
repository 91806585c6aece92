/**
 * Sorts the traced events of this tab by the writes that they are about. Invariant: a write is found by its dot, so it comes once,
 * however many nodes carry it here. Later repairs are no part of a write.
 */
import type { NodeId, TraceEvent } from '../../src/index.ts';

export interface SeenWrite {
  /** No other write has it. */
  readonly id: string;
  readonly key: string;
  readonly first: TraceEvent;
  /** The oldest first. */
  readonly events: readonly TraceEvent[];
  /** Undefined for a delete, and for a put of this tab that has no name yet. */
  readonly dot: string | undefined;
  readonly isDelete: boolean;
  /** Undefined if this tab does not know the node. */
  readonly writer: NodeId | undefined;
}

/** What the trace does not say of a write. */
export interface Authorship {
  writerOf(actor: string): NodeId | undefined;
  /** A collection deletes a seeded item by a put of a tombstone ([COLL-14]). */
  isTombstone(key: string, dot: string): boolean;
}

interface Found {
  readonly first: TraceEvent;
  readonly events: TraceEvent[];
  readonly isDelete: boolean;
  /** Its dot. A received delete has the dots that it may have. */
  readonly dots: readonly string[];
}

/** A tab that follows a key's prefix gets each change by this message, also if it is no owner. */
const push = 'prefix-changed';

/** Whether it is a message that asks its receiver to store the write. */
export const isCopy = ({ name }: TraceEvent): boolean => name === 'store' || name === 'offer';
export const isAnswer = ({ name }: TraceEvent): boolean => name === 'stored' || name === 'refused';

const actorOf = (dot: string): string => dot.slice(0, dot.lastIndexOf(':'));

/** The writes that this tab has made or received, the oldest first. */
export function writesIn(events: readonly TraceEvent[], authorship: Authorship): readonly SeenWrite[] {
  const byKey = new Map<string, TraceEvent[]>();
  for (const event of events) {
    if (!event.key) continue;
    if (!byKey.has(event.key)) byKey.set(event.key, []);
    byKey.get(event.key)?.push(event);
  }
  return [...byKey]
    .flatMap(([key, ofKey]) => new KeyWrites(ofKey).found.filter(hasArrived).map((each) => seen(key, each, authorship)))
    .sort((a, b) => a.first.seq - b.first.seq);
}

/** A push only names a version. It counts if this tab has stored the version since. */
const hasArrived = ({ events }: Found): boolean => events.some(({ name }) => name !== push);

function seen(key: string, { first, events, isDelete, dots }: Found, { writerOf, isTombstone }: Authorship): SeenWrite {
  const dot = isDelete ? undefined : dots[0];
  const put = events.find((event) => event.kind === 'asked' || (isCopy(event) && event.reason === 'put'));
  const writers = [...new Set(dots.map((each) => writerOf(actorOf(each))))];
  return {
    id: `${first.seq} ${first.kind === 'asked' ? '' : dots}`,
    key,
    first,
    events,
    dot,
    isDelete: isDelete || (dot !== undefined && isTombstone(key, dot)),
    writer: put?.from ?? (writers.length === 1 ? writers[0] : undefined),
  };
}

/** The writes of one key. */
class KeyWrites {
  readonly found: Found[] = [];
  /** By the asking node and its number of the call. */
  readonly #calls = new Map<string, readonly Found[]>();
  /** The dot of each put of this tab, by its request. */
  readonly #names = new Map<number | undefined, readonly string[]>();

  /** The news of the last deletion that had any. A repair may bring a delete before its hint does. */
  #deletion: readonly string[] = [];

  constructor(events: readonly TraceEvent[]) {
    for (const { kind, reason, request, dots } of events)
      if (dots.length === 1 && (kind === 'answered' || (kind === 'sent' && reason === 'put')))
        this.#names.set(request, dots);
    for (const event of events) for (const write of this.#writesOf(event)) write.events.push(event);
  }

  #writesOf(event: TraceEvent): readonly Found[] {
    const { kind, name, reason, from, to, call, request } = event;
    if (event.dots.length === 0 && event.news?.length) this.#deletion = event.news;
    if (kind === 'asked' && name === 'put')
      return [this.#add(event, event.deletes === true, this.#names.get(request) ?? [])];
    if (kind === 'answered') return this.#asked(event);
    if (kind === 'committed') return this.#known(event);
    if (isAnswer(event)) return this.#calls.get(`${to} ${call}`) ?? [];
    if (kind === 'received' && name === push) return this.#pushed(event);
    if (!isCopy(event) || (reason !== 'put' && reason !== 'hint')) return [];
    const writes = kind === 'sent' ? this.#sent(event) : this.#received(event);
    this.#calls.set(`${from} ${call}`, writes);
    return writes;
  }

  #add(first: TraceEvent, isDelete: boolean, dots: readonly string[]): Found {
    const write = { first, events: [], isDelete, dots };
    this.found.push(write);
    return write;
  }

  #asked({ request }: TraceEvent): readonly Found[] {
    return this.found.filter(({ first }) => first.kind === 'asked' && first.request === request);
  }

  #sent(event: TraceEvent): readonly Found[] {
    return event.request === undefined ? this.#known(event) : this.#asked(event);
  }

  /** The writes in the event's state. A deletion is the last delete, unless it has news for this tab. */
  #known({ dots, news = [] }: TraceEvent): readonly Found[] {
    if (dots.length > 0)
      return this.found.filter((write) => !write.isDelete && write.dots.some((dot) => dots.includes(dot)));
    return this.found.filter((write) => write.isDelete && news.every((dot) => write.dots.includes(dot))).slice(-1);
  }

  /** The writes with these dots that this tab has not heard of yet. */
  #begun(event: TraceEvent, dots: readonly string[]): readonly Found[] {
    if (event.dots.length === 0) return this.#known(event).length > 0 ? [] : [this.#add(event, true, dots)];
    const unheard = dots.filter((dot) => this.#known({ ...event, dots: [dot] }).length === 0);
    return unheard.map((dot) => this.#add(event, false, [dot]));
  }

  #pushed(event: TraceEvent): readonly Found[] {
    return event.news?.length ? this.#begun(event, event.news) : [];
  }

  /** A hint may also have old siblings of its write. If it has no news, a repair has been faster. */
  #received(event: TraceEvent): readonly Found[] {
    const told = event.dots.length > 0 ? event : { ...event, news: [...this.#deletion] };
    this.#begun(told, told.news?.length ? told.news : told.dots);
    return this.#known(told);
  }
}
