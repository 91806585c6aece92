/** What a tab knows of an item's key: the siblings, and the context that replaces them. Two such states merge as replicas do ([VER-2]). */
import type { DecodeError } from '../../api/errors.ts';
import type { Context } from '../../api/request-options.ts';
import { includes } from '../../core/dynamo/version/seen.ts';
import { type Dotted, type KeyState, merge, nothing, partOf } from '../../core/dynamo/version/state.ts';
import { dotName } from '../../core/ids.ts';
import { decodeToken, encodeToken } from '../../wire/token.ts';

export interface StoredItem {
  /** The value of each sibling. None if the key is deleted. */
  readonly texts: readonly string[];
  readonly dots: readonly string[];
  readonly context: Context;
}

/** The state of a key as a watch or a get gives it. */
export interface KeyVersions {
  readonly values: readonly Uint8Array[];
  readonly dots: readonly string[];
  readonly context: Context;
  /** Set if `values` lacks some, since they do not decrypt. */
  readonly error?: DecodeError;
}

const decoder = new TextDecoder('utf-8', { fatal: true });

/** Bytes that are no UTF-8 become the empty text, which is no item either. */
function textIn(bytes: Uint8Array): string {
  try {
    return decoder.decode(bytes);
  } catch {
    return '';
  }
}

/** A value that does not decrypt is the empty text too, so that its key does not count as deleted. */
export function storedItemOf(key: string, versions: KeyVersions): StoredItem {
  const stored = new WatchedItem(versions);
  return versions.error === undefined ? stored : storedItemIn(key, stateOf(key, stored));
}

/** A watch makes a context when it is first read. An item keeps only that getter, so that the bytes of the values can be freed. */
class WatchedItem implements StoredItem {
  readonly texts: readonly string[];
  readonly dots: readonly string[];
  readonly #context: Context | (() => Context);

  constructor(versions: KeyVersions) {
    this.texts = versions.values.map(textIn);
    // The copy of the dots has no spare room, which would take more memory than they do.
    this.dots = versions.dots.slice();
    this.#context = Object.getOwnPropertyDescriptor(versions, 'context')?.get ?? versions.context;
  }

  get context(): Context {
    return typeof this.#context === 'string' ? this.#context : this.#context();
  }
}

/** The state after a put or a delete of this tab. The only live version of a receipt's context is the put's own. */
export function storedByReceipt(key: string, text: string | undefined, context: Context): StoredItem {
  if (text === undefined) return { texts: [], dots: [], context };
  const { live } = decodeToken(context, key) ?? nothing;
  return { texts: [text], dots: live.map(({ dot }) => dotName(dot)), context };
}

/** The context of a tab that has seen no write of the key. */
export const emptyContext = (key: string): Context => encodeToken(key, nothing);

/** Whether the owners have neither a value nor a deletion: they have forgotten the key ([DEL-2]), or never had it. */
export const isForgotten = (key: string, stored: StoredItem): boolean =>
  stored.texts.length === 0 && (decodeToken(stored.context, key) ?? nothing).seen.length === 0;

type TextVersion = Dotted & { readonly text: string };

function stateOf(key: string, { texts, dots, context }: StoredItem): KeyState<TextVersion> {
  const { seen, live } = decodeToken(context, key) ?? nothing;
  const textByDot = new Map(dots.map((dot, at) => [dot, texts[at]]));
  return { seen, live: live.map(({ dot }) => ({ dot, text: textByDot.get(dotName(dot)) ?? '' })) };
}

/** The state with only some of its siblings. Its context does not replace the others. */
export function partOfStored(key: string, stored: StoredItem, isChosen: (text: string) => boolean): StoredItem {
  if (stored.texts.every(isChosen)) return stored;
  const state = stateOf(key, stored);
  const chosen = state.live.filter(({ text }) => isChosen(text));
  return storedItemIn(key, partOf(state, chosen));
}

/** The merge of both. It is `known` itself if `other` has seen no further write. */
export function joinStored(key: string, known: StoredItem, other: StoredItem): StoredItem {
  const [knownState, otherState] = [stateOf(key, known), stateOf(key, other)];
  if (includes(knownState.seen, otherState.seen)) return known;
  return storedItemIn(key, merge(knownState, otherState));
}

function storedItemIn(key: string, state: KeyState<TextVersion>): StoredItem {
  return {
    texts: state.live.map(({ text }) => text),
    dots: state.live.map(({ dot }) => dotName(dot)),
    context: encodeToken(key, state),
  };
}
