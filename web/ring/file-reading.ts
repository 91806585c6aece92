/** Reads a file into a room, and says in words what it has done there, or would do. */
import { msg, str } from '@lit/localize';
import { isCommandKey } from '../../src/api/command-keys.ts';
import { type ImportOptions, importRoom, type LineEffect, OtherFileError } from '../../src/index.ts';
import { importedPart } from '../room-parts/files-without-commands.ts';
import { explained } from '../words/errors.ts';
import { count, listed, shortened } from '../words/words.ts';
import type { Inspected } from './inspected.ts';

/** How many lines and keys are named one by one. */
const namedMax = 5;

export interface Reading {
  /** The keys of each effect. */
  readonly keys: Readonly<Record<LineEffect, string[]>>;
  readonly failedLines: number[];
  /** The first refusal by the store. For a damaged line, its number is enough. */
  refusal: unknown;
  otherFile: OtherFileError | undefined;
  isIncomplete: boolean;
}

/** `onProgress`: the share of the file that was read, and the keys so far. */
export async function readFile(
  store: Inspected['store'],
  file: File,
  options: ImportOptions,
  onProgress: (done: number, keys: number) => void,
): Promise<Reading> {
  const reading: Reading = {
    keys: {
      added: [],
      replaced: [],
      sibling: [],
      deleted: [],
      same: [],
      newer: [],
    },
    failedLines: [],
    refusal: undefined,
    otherFile: undefined,
    isIncomplete: false,
  };
  const onIncomplete = (): void => {
    reading.isIncomplete = true;
  };
  let bytes = 0;
  let keys = 0;
  const counter = new TransformStream<Uint8Array<ArrayBuffer>, Uint8Array<ArrayBuffer>>({
    transform(chunk, control) {
      bytes += chunk.length;
      control.enqueue(chunk);
    },
  });
  const source = file.stream().pipeThrough(counter);
  for await (const outcome of importRoom(importedPart(store), source, { ...options, onIncomplete })) {
    if (isCommandKey(outcome.key ?? '')) continue;
    if (outcome.status === 'fulfilled') {
      keys += 1;
      reading.keys[outcome.effect].push(outcome.key ?? '');
    } else if (outcome.reason instanceof OtherFileError) {
      reading.otherFile = outcome.reason;
    } else {
      reading.failedLines.push(outcome.line);
      if (outcome.reason instanceof Error && 'code' in outcome.reason) reading.refusal ??= outcome.reason;
    }
    onProgress(bytes / file.size, keys);
  }
  return reading;
}

export const changedKeys = ({ keys }: Reading): number =>
  keys.added.length + keys.replaced.length + keys.sibling.length + keys.deleted.length;

/** The result of an import, as sentences. */
export function doneInWords(reading: Reading): string[] {
  if (reading.otherFile) return [explained(reading.otherFile)];
  const { sibling, newer } = reading.keys;
  const sentences = [msg(str`Changed ${count(changedKeys(reading), 'key')}.`)];
  if (sibling.length > 0) sentences.push(msg(str`Now with several versions: ${named(sibling)}.`));
  if (newer.length > 0)
    sentences.push(
      msg(str`Newer in the room: ${count(newer.length, 'key')}. “Restore a file” replaces newer changes.`),
    );
  return [...sentences, ...restInWords(reading)];
}

/** The result of a dry run that restores, as sentences. */
export function plannedInWords(reading: Reading): string[] {
  if (reading.otherFile) return [explained(reading.otherFile)];
  const { added, replaced, deleted } = reading.keys;
  const sentences: string[] = [];
  if (added.length > 0) sentences.push(msg(str`Would bring back: ${named(added)}.`));
  if (replaced.length > 0) sentences.push(msg(str`Would overwrite: ${named(replaced)}.`));
  if (deleted.length > 0) sentences.push(msg(str`Would delete: ${named(deleted)}.`));
  if (sentences.length === 0) sentences.push(msg('Nothing would change.'));
  return [...sentences, ...restInWords(reading)];
}

function named(keys: readonly string[]): string {
  const names = keys.toSorted().map((key) => shortened(key));
  return listed(names, namedMax);
}

function restInWords({ keys: { same }, failedLines, refusal, isIncomplete }: Reading): string[] {
  const lines = failedLines.toSorted((a, b) => a - b).map(String);
  const sentences: string[] = [];
  if (same.length > 0) sentences.push(msg(str`Already matching the file: ${count(same.length, 'key')}.`));
  if (lines.length > 0) sentences.push(msg(str`Lines that could not be used: ${listed(lines, namedMax)}.`));
  if (isIncomplete) sentences.push(msg('This file has only a part of its room.'));
  if (refusal !== undefined) sentences.push(explained(refusal));
  return sentences;
}
