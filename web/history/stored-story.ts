/** Keeps the story of a store's key between the renders of a view. */

import { contentOf } from '../../src/history/contents.ts';
import { Story } from '../../src/history/story.ts';
import { shownLanguage } from '../words/language.ts';
import { decoded, valueText } from '../words/value-text.ts';
import type { Histories } from './histories.ts';

/** In characters. No recorded value is longer, unless a codec expands it. */
const longest = 100_000;

const textOf = (value: unknown): string => valueText(value, longest).text;

function readable(value: unknown): unknown {
  // Under a text codec, an item is its JSON.
  const bytes = typeof value === 'string' && value.includes('"$tabring":') ? new TextEncoder().encode(value) : value;
  return bytes instanceof Uint8Array ? decoded(bytes) : bytes;
}

export class StoredStory {
  #story: Story | undefined;
  /** A story keeps the texts of values, which depend on the language. */
  #language = shownLanguage();

  /** Undefined if this tab has seen no write of the key. `itemName`: the name of an item of a cart. */
  of(histories: Histories, key: string, itemName?: (item: string) => string): Story | undefined {
    const history = histories.get(key);
    if (!history?.versions.length) return undefined;
    if (this.#story?.history === history && this.#language === shownLanguage()) return this.#story;
    this.#language = shownLanguage();
    this.#story = new Story(history, (stored) => {
      const value = histories.decode(key, stored);
      return value === undefined ? undefined : contentOf(readable(value), { textOf, ...(itemName && { itemName }) });
    });
    return this.#story;
  }
}
