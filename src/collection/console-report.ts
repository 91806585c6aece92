/** Reports the errors of a collection that has no `onError`. */
import type { InvalidItemError } from './errors.ts';

/** Of the items that are left out, only the first is logged: a new schema may leave out thousands. */
export function consoleReport(prefix: string, invalid: () => ReadonlyMap<string, InvalidItemError> | undefined) {
  let hasLoggedItem = false;
  return (error: unknown, id: string | undefined): void => {
    const isOfItem = id !== undefined && invalid()?.get(id) === error;
    if (!isOfItem || !hasLoggedItem) console.warn(`Tabring, collection ${JSON.stringify(prefix)}:`, error);
    hasLoggedItem ||= isOfItem;
  };
}
