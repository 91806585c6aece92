/**
 * Finds the values that a watch has heard of only by name. The invariant: one source at a time is asked for a key, so that each
 * value travels once. The source that named it comes first, and then each of the others.
 */
import type { NodeId } from '../ids.ts';
import type { Source } from './source.ts';

/** What a source has answered for a key. */
interface Answer {
  readonly hasNews: boolean;
  /** Whether it has named a version whose value is still missing. */
  readonly namesMissing: boolean;
}

interface Search {
  /** The source that has the key among those to ask for. Undefined if all were tried. */
  at: Source | undefined;
  /** The sources that have brought nothing since the key last changed. */
  readonly tried: Map<Source, Answer>;
}

export class ValueSearches {
  readonly #sources: ReadonlyMap<NodeId, Source>;
  readonly #searches = new Map<string, Search>();

  constructor(sources: ReadonlyMap<NodeId, Source>) {
    this.#sources = sources;
  }

  /** The key has news, and values are missing. */
  begin(key: string, namedBy: Source | undefined): void {
    const search = this.#searches.get(key) ?? { at: undefined, tried: new Map() };
    this.#searches.set(key, search);
    search.tried.clear();
    if (search.at === undefined) this.#ask(key, search, namedBy);
  }

  /** A source has told the key again. It may have got the values since it was asked. */
  heardFrom(key: string, source: Source): void {
    this.#searches.get(key)?.tried.delete(source);
  }

  end(key: string): void {
    this.#searches.get(key)?.at?.toAsk.delete(key);
    this.#searches.delete(key);
  }

  /**
   * Ends a search that has failed. The state that waited for the values is dropped, and with it what other sources had added. So
   * these are asked for the key again. A source that names a missing value is not: the search would begin anew, without end.
   */
  giveUp(key: string): void {
    for (const [source, { namesMissing }] of this.#searches.get(key)?.tried ?? []) {
      if (!namesMissing) source.toAsk.add(key);
    }
    this.#searches.delete(key);
  }

  /** A source has answered for the key. If it has brought news, it is asked for the rest. */
  answered(key: string, source: Source, answer: Answer): void {
    const search = this.#searches.get(key);
    if (search?.at !== source) return;
    if (!answer.hasNews) search.tried.set(source, answer);
    this.#ask(key, search, source);
  }

  /** Passes on the keys whose source has gone or is silent, and asks sources that have come. */
  update(): void {
    for (const [key, search] of this.#searches) {
      const { at } = search;
      if (at?.isReady && this.#sources.get(at.node) === at) continue;
      at?.toAsk.delete(key);
      this.#ask(key, search, undefined);
    }
  }

  /** The keys for which all sources were asked in vain. */
  failed(): string[] {
    return [...this.#searches].flatMap(([key, { at }]) => (at === undefined ? [key] : []));
  }

  #ask(key: string, search: Search, first: Source | undefined): void {
    const isWorthAsking = (source: Source | undefined): boolean =>
      source?.isReady === true && !search.tried.has(source);
    search.at = isWorthAsking(first) ? first : [...this.#sources.values()].find(isWorthAsking);
    search.at?.toAsk.add(key);
  }
}
