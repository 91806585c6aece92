/**
 * The share of all rooms that a keeper's folder has, if there are several keepers ([KEEP-54]).
 *
 *   labels     the labels of its rooms. Without this file, it has all labels
 *   replaced   names and handles of replaced secrets whose rooms may be at another keeper, a line each
 *
 * The invariant: the labels lie beside the rooms, so no setting of a server can give it a label without that label's rooms.
 */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { labelOf } from '../../../room/revocation/successor.ts';
import type { RoomRecord } from '../../record.ts';
import { derivedOf } from '../../same-room.ts';
import { writeWhole } from '../disk/durable.ts';
import { handOver } from '../disk/hand-over.ts';
import type { KeeperFolder } from '../folder.ts';
import { Labels } from './labels.ts';

export const labelOfRoom = (record: RoomRecord): string => labelOf(derivedOf(record).name);

/** A room's earlier secrets may have other labels. Its old invitations may then lead to another keeper. */
export const replacedElsewhere = (record: RoomRecord): string[] =>
  (record.former ?? []).map(({ name }) => name).filter((name) => labelOf(name) !== labelOfRoom(record));

const textAt = (path: string): string | undefined => (existsSync(path) ? readFileSync(path, 'utf8') : undefined);

export class Share {
  readonly #folder: KeeperFolder;
  readonly #labelsPath: string;
  readonly #replacedPath: string;
  /** As last read. */
  #labels = Labels.all;

  constructor(folder: KeeperFolder) {
    this.#folder = folder;
    this.#labelsPath = join(folder.path, 'labels');
    this.#replacedPath = join(folder.path, 'replaced');
  }

  /** Reads the file. Throws if it is damaged. */
  labels(): Labels {
    const text = textAt(this.#labelsPath)?.trim() ?? Labels.all.text;
    const labels = text === this.#labels.text ? this.#labels : Labels.parse(text);
    if (labels === undefined)
      throw new Error(`${this.#labelsPath} is damaged: write the labels of this keeper into it, such as 800-fff`);
    this.#labels = labels;
    return labels;
  }

  setLabels({ text }: Labels): void {
    this.#write(this.#labelsPath, [text]);
  }

  replaced(): string[] {
    return textAt(this.#replacedPath)?.match(/\S+/g) ?? [];
  }

  addReplaced(names: readonly string[]): void {
    if (names.length > 0) this.#write(this.#replacedPath, [...new Set([...this.replaced(), ...names])]);
  }

  #write(path: string, lines: readonly string[]): void {
    writeWhole(path, `${lines.join('\n')}\n`);
    handOver(this.#folder, path);
  }

  /** For a backup, or from one. */
  copyFrom(other: Share): void {
    const labels = other.labels();
    if (!labels.isAll || existsSync(this.#labelsPath)) this.setLabels(labels);
    this.addReplaced(other.replaced());
  }
}
