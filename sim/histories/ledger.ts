/** The oracle's record of a room: each edit, the devices that must have it, and whether it was called synced. */
import type { FileReference } from '../../src/files/index.ts';
import { clock } from './platform/clock.ts';
import type { Device } from './platform/device.ts';

export interface Edit {
  readonly kind: 'title' | 'increment' | 'text' | 'photo' | 'delete' | 'restore';
  /** Such as `title7`. The written value has it, so a tab shows which edits have reached it. */
  readonly name: string;
  readonly author: Device;
  readonly madeAt: number;
  /** The lost phone has made it after the revocation. */
  readonly isOfFinder: boolean;
  /** The edits whose tabs showed this one, and replaced or deleted it. */
  replacedBy: Edit[];
  /** Like `replacedBy`, for the finder's edits. They excuse no loss in the room. */
  readonly harmedBy: Edit[];
  /** The restores that bring this edit back. */
  readonly restoredBy: Edit[];
  /** Of a restore. */
  bringsBack?: Edit;
  /** Of a restore: those of `replacedBy` whose device had the restore. The others may have replaced only the original. */
  readonly undoneBy: Edit[];
  /** The devices that must have it on disk, and since when. */
  readonly holders: Map<Device, number>;
  /** When its author first said that the keeper has it, or without one, another device. */
  syncedAt?: number | undefined;
  /** Of a photo, once `put` has resolved. */
  file?: FileReference;
  /** Of a photo: the edit that has made its item. */
  item?: Edit;
  /** Of a photo: it was unused when a tab freed files. */
  mayBeFreed?: boolean;
}

export class Ledger {
  readonly #edits = new Map<string, Edit>();
  /** The devices that have opened a new invitation, and whose earlier data has yet to come along. */
  readonly moving = new Set<Device>();
  /** The lost phone, once it is shut out. */
  finder: Device | undefined;
  /** When a witness has last lost data. */
  witnessLostAt = Number.NEGATIVE_INFINITY;
  /** In the order in which they were made. */
  readonly increments: Edit[] = [];

  get edits(): Edit[] {
    return [...this.#edits.values()];
  }

  add(kind: Edit['kind'], author: Device, replaces: readonly Edit[] = []): Edit {
    const edit: Edit = {
      kind,
      name: `${kind}${this.#edits.size}`,
      author,
      madeAt: clock.now,
      isOfFinder: author === this.finder,
      replacedBy: [],
      harmedBy: [],
      restoredBy: [],
      undoneBy: [],
      holders: new Map(),
    };
    this.#edits.set(edit.name, edit);
    if (kind === 'increment') this.increments.push(edit);
    for (const earlier of replaces.flatMap((each) => [each, ...each.restoredBy]))
      (edit.isOfFinder ? earlier.harmedBy : earlier.replacedBy).push(edit);
    for (const { restoredBy } of replaces)
      for (const restore of restoredBy) if (this.atHand(author).includes(restore)) restore.undoneBy.push(edit);
    return edit;
  }

  named(name: string): Edit {
    const edit = this.#edits.get(name);
    if (edit === undefined) throw new Error(`a tab shows "${name}", which no tab has written`);
    return edit;
  }

  stored(edit: Edit, device: Device): void {
    if (isOwed(edit) && device !== this.finder && !edit.holders.has(device)) edit.holders.set(device, clock.now);
  }

  synced(edit: Edit): void {
    if (isOwed(edit)) edit.syncedAt ??= clock.now;
  }

  heldBy(device: Device, at = clock.now): Edit[] {
    return this.edits.filter(({ holders }) => (holders.get(device) ?? Number.POSITIVE_INFINITY) <= at);
  }

  /** The edits that a tab of the device must show without help. */
  atHand(device: Device, at = clock.now): Edit[] {
    return this.moving.has(device) ? [] : this.heldBy(device, at);
  }

  /** The device is lost, or its user has agreed to lose its data. A backup loses only what has come `since` then. */
  forgetDevice(device: Device, since = 0): void {
    for (const { holders } of this.edits) if ((holders.get(device) ?? 0) >= since) holders.delete(device);
  }

  /** A device that is shut out has made these edits. So the room owes none of them, and they excuse no loss. */
  disown(edits: readonly Edit[]): void {
    for (const edit of edits) {
      edit.holders.clear();
      edit.syncedAt = undefined;
    }
    for (const edit of this.edits) edit.replacedBy = edit.replacedBy.filter((later) => !edits.includes(later));
  }

  /** A witness has lost all that it has got since then. */
  forgetSynced(since = 0): void {
    this.witnessLostAt = clock.now;
    for (const edit of this.edits) if ((edit.syncedAt ?? 0) >= since) edit.syncedAt = undefined;
  }
}

const isOwed = ({ isOfFinder, mayBeFreed }: Edit): boolean => !isOfFinder && !mayBeFreed;

/** Whether the finder has replaced or deleted the edit, or a later one in its place. */
export const isHarmed = (edit: Edit): boolean => edit.harmedBy.length > 0 || edit.replacedBy.some(isHarmed);

export const isSynced = ({ syncedAt }: Edit): boolean => syncedAt !== undefined;

export const isPhoto = ({ kind }: Edit): boolean => kind === 'photo';

/** Whether a tab shows the edit or a later one in its place, or a user has deleted it. */
export const isAccountedFor = (edit: Edit, shown: ReadonlySet<Edit>): boolean =>
  edit.kind === 'delete' ||
  shown.has(edit.bringsBack ?? edit) ||
  edit.replacedBy.some((later) => isAccountedFor(later, shown));

/** The flaws in the items and the text of a tab that must have the `due` edits. */
export function flawsOf(shown: ReadonlySet<Edit>, due: readonly Edit[]): string[] {
  const lacking = due.filter((edit) => !isPhoto(edit) && !isAccountedFor(edit, shown));
  const back = [...shown]
    .filter(({ restoredBy }) => restoredBy.every(({ undoneBy }) => undoneBy.some((later) => due.includes(later))))
    .flatMap(({ name, replacedBy }) =>
      replacedBy.filter((later) => due.includes(later)).map((later) => `shows ${name} after ${later.name}`),
    );
  return [...lacking.map(({ name, author }) => `lacks ${name} of ${author.name}`), ...back];
}
