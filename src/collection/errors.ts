/** The named errors of collections. Each has a stable `code`, and says what to do. */

/** A patch or an increment has found no item with this id ([COLL-8]). Nothing was written. */
export class MissingItemError extends Error {
  override readonly name = 'MissingItemError';
  readonly code = 'missing-item';
  readonly id: string;
  constructor(id: string) {
    super(
      `there is no item ${JSON.stringify(id)}: it was deleted, or has not reached this tab; set() creates it, and so does an edit with { initial }`,
    );
    this.id = id;
  }
}

/** A newer page has declared this version of the application outdated ([COLL-18]). Nothing was written. */
export class OutdatedError extends Error {
  override readonly name = 'OutdatedError';
  readonly code = 'outdated';
  constructor(version: number, minVersion: number) {
    super(`this page is outdated: it has version ${version}, and edits need version ${minVersion}; reload the page`);
  }
}

/** One reason why an item is invalid. `path` leads to the field, and is empty for the whole item. */
export interface ItemIssue {
  readonly message: string;
  readonly path: readonly PropertyKey[];
}

/** Never advises a write: a store without the key of a sealed room cannot read healthy items, but can delete them. */
const unreadableAdvice =
  "it may be intact. If it was written after a revocation, open the room with the newest invitation. A recovery link or a keeper's secret cannot decrypt a sealed room: if you used one, open the room with the invitation from `tabring invitation RECOVERY_LINK --old OLD_INVITATION`";

const refusal = 'the edit was refused, and nothing was written:';

/** The message for each thing that can be invalid. `item` and `reasons` are ready for print. */
const messages = {
  item: (item: string, reasons: string) => `${item} is invalid (${reasons}): write valid fields, or delete it`,
  merge: (item: string, reasons: string) =>
    `${item} is invalid after concurrent edits (${reasons}), so the list shows its latest valid version: patch it with valid values`,
  edit: (item: string, reasons: string) => `${refusal} ${item} is invalid with it (${reasons}); pass other values`,
  repair: (item: string, reasons: string) =>
    `${refusal} ${item} is invalid with it (${reasons}), and was already invalid; patch it with valid values first`,
};

/**
 * An item is no JSON object, or the schema refuses it. An edit was not written. An item from elsewhere shows as its latest
 * valid version, or is left out if it has none.
 */
export class InvalidItemError extends Error {
  override readonly name = 'InvalidItemError';
  readonly code = 'invalid-item';
  readonly id: string;
  readonly issues: readonly ItemIssue[];
  /** The fields that the schema has refused; undefined if the value is no JSON object. */
  readonly fields: Readonly<Record<string, unknown>> | undefined;
  constructor(
    id: string,
    issues: readonly ItemIssue[],
    fields?: Readonly<Record<string, unknown>>,
    subject: 'item' | 'merge' | 'edit' | 'repair' = 'item',
  ) {
    const reasons = issues.slice(0, 3).map(({ message, path }) => [...path.map(String), message].join(': '));
    const [item, why] = [`the item ${JSON.stringify(id)}`, reasons.join('; ')];
    super(fields === undefined ? `${item} is invalid (${why}): ${unreadableAdvice}` : messages[subject](item, why));
    this.id = id;
    this.issues = issues;
    this.fields = fields;
  }
}
