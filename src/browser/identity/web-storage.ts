/** Short texts in localStorage or sessionStorage. */

/** A storage that cannot be had throws, or is missing. */
export type Notes = () => Pick<Storage, 'getItem' | 'setItem'>;

/** Undefined if the text is missing, unreadable or something else. */
export function recall(storage: Notes, name: string, pattern: RegExp): string | undefined {
  try {
    const text = storage().getItem(name);
    return text !== null && pattern.test(text) ? text : undefined;
  } catch {
    return undefined;
  }
}

export function remember(storage: Notes, name: string, id: string): boolean {
  try {
    storage().setItem(name, id);
    return true;
  } catch {
    return false;
  }
}
