/** The named errors of collections. Each has a stable `code`, and says what to do. */

/** A patch or an increment has found no item with this id ([COLL-8]). Nothing was written. */
export class MissingItemError extends Error {
  override readonly name = 'MissingItemError';
  readonly code = 'missing-item';
  readonly id: string;
  constructor(id: string) {
    super(`there is no item ${JSON.stringify(id)}: it was deleted, or has not reached this tab; set() creates it`);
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
  "it may be intact. A recovery link or a keeper's secret cannot decrypt a sealed room: if you used one, open the room with the invitation from `tabring invitation RECOVERY_LINK --old OLD_INVITATION`";

/** An item is no JSON object, or the schema refuses it ([COLL-11]). An edit was not written; an item from elsewhere is left out. */
export class InvalidItemError extends Error {
  override readonly name = 'InvalidItemError';
  readonly code = 'invalid-item';
  readonly id: string;
  readonly issues: readonly ItemIssue[];
  /** The fields that the schema has refused; undefined if the value is no JSON object. */
  readonly fields: Readonly<Record<string, unknown>> | undefined;
  constructor(id: string, issues: readonly ItemIssue[], fields?: Readonly<Record<string, unknown>>) {
    const reasons = issues.slice(0, 3).map(({ message, path }) => [...path.map(String), message].join(': '));
    const advice = fields === undefined ? unreadableAdvice : 'write valid fields, or delete it';
    super(`the item ${JSON.stringify(id)} is invalid (${reasons.join('; ')}): ${advice}`);
    this.id = id;
    this.issues = issues;
    this.fields = fields;
  }
}
