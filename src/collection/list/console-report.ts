/** Reports the errors of a collection that has no `onError`. */

/** The errors of items that a list has left out, unlike those of refused edits. */
export const leftOutErrors = /* @__PURE__ */ new WeakSet<object>();

/** Of the items that are left out, only the first is logged: a new schema may leave out thousands. */
export function consoleReport(prefix: string): (error: unknown) => void {
  let hasLoggedItem = false;
  return (error) => {
    const isOfItem = leftOutErrors.has(Object(error));
    if (!isOfItem || !hasLoggedItem) console.warn(`Tabring, collection ${JSON.stringify(prefix)}:`, error);
    hasLoggedItem ||= isOfItem;
  };
}
