/**
 * Follows the labels of a running keeper's folder, which `tabring move` changes ([KEEP-54]).
 * The invariant: the keeper reports its labels only when it has closed the files of all other rooms.
 */

import { labelOf } from '../../../room/revocation/successor.ts';
import type { RoomRecord } from '../../record.ts';
import type { KeeperFolder } from '../folder.ts';
import { Labels } from './labels.ts';
import { labelOfRoom, replacedElsewhere, Share } from './share.ts';

export class OwnLabels {
  readonly #share: Share;
  readonly #replaced: Set<string>;
  #labels = Labels.none;
  /** Rooms of other labels whose files are still open. */
  #closing = 0;

  /** `replaced` gets the names of replaced secrets whose rooms are not this keeper's. */
  constructor(folder: KeeperFolder, replaced: Set<string>) {
    this.#share = new Share(folder);
    this.#replaced = replaced;
  }

  /** For the report; undefined while rooms close. */
  get settled(): string | undefined {
    return this.#closing === 0 ? this.#labels.text : undefined;
  }

  /** `name`: a room's name at the server. */
  has(name: string): boolean {
    return this.#labels.isAll || this.#labels.has(labelOf(name));
  }

  /** Whether the keeper is to have this room of its folder. If not, its old invitations still stay void. */
  takes(record: RoomRecord): boolean {
    if (this.#labels.isAll || this.#labels.has(labelOfRoom(record))) return true;
    for (const name of replacedElsewhere(record)) this.#replaced.add(name);
    return false;
  }

  /** If the folder has other labels by now, takes them and calls `load`. If that throws, the keeper gains no label. */
  follow(load: () => void): void {
    const [before, labels] = [this.#labels, this.#share.labels()];
    if (this.#closing > 0 || labels.text === before.text) return;
    for (const name of this.#share.replaced()) this.#replaced.add(name);
    this.#labels = labels;
    try {
      load();
    } catch (error) {
      this.#labels = before.without(Labels.all.without(labels));
      throw error;
    }
  }

  async whileClosing(closed: Promise<void>): Promise<void> {
    this.#closing += 1;
    await closed;
    this.#closing -= 1;
  }

  refusalOf(name: string): Error {
    return new Error(
      `its label is ${labelOf(name)}, and this keeper has ${this.#labels.text}: make the proxy send it to the keeper of that label`,
    );
  }
}
