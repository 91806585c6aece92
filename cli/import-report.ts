/** What `tabring import` prints. Problems and counts go to standard error, and the keys of a dry run to standard output. */
import {
  type ImportOptions,
  type LineEffect,
  type LineOutcome,
  OtherFileError,
  type Receipt,
  UnknownOutcomeError,
  UnreachableError,
} from '../src/index.ts';
import { counted, formatted, messageOf, printable, progress } from '../src/node/commands/output.ts';
import { documentOf } from '../src/store/extensions/document-tools.ts';

/** Further problems are only counted. */
const problemsMax = 20;

/** The effects that change the room: as a dry run lists them, and as they are counted. */
const changes = [
  { effect: 'added', verb: 'add', counted: 'added' },
  { effect: 'replaced', verb: 'replace', counted: 'replaced' },
  { effect: 'sibling', verb: 'add a sibling to', counted: 'with an extra sibling' },
  { effect: 'deleted', verb: 'delete', counted: 'deleted' },
] as const;

type Wanted = Required<Pick<ImportOptions, 'prefix' | 'dryRun'>> & Pick<ImportOptions, 'restore'>;

const isForLackOfAnswers = (reason: unknown): boolean =>
  reason instanceof UnreachableError || reason instanceof UnknownOutcomeError;

export class ImportReport {
  readonly #self: string;
  readonly #wanted: Wanted;
  readonly #showProgress = progress();
  readonly #effects: Record<LineEffect, number> = {
    added: 0,
    replaced: 0,
    sibling: 0,
    deleted: 0,
    same: 0,
    newer: 0,
  };
  #taken = 0;
  #underQuorum = 0;
  #failedLines = 0;
  /** Lines without a flaw that no other node has confirmed. They may be stored. */
  #unconfirmedLines = 0;
  #otherFiles = 0;
  /** Whether the room had a document of the file. Its later deletions may be in keys that the file does not have. */
  #hadDocument = false;

  /** `self`: the node of this command. */
  constructor(self: string, wanted: Wanted) {
    this.#self = self;
    this.#wanted = wanted;
  }

  get hasFailed(): boolean {
    return this.#failedLines + this.#unconfirmedLines + this.#otherFiles > 0;
  }

  add(outcome: LineOutcome<Receipt | undefined>, file: string | undefined): void {
    const place = `${file === undefined ? '' : `${file}, `}line ${outcome.line}`;
    if (outcome.status === 'rejected' && outcome.reason instanceof OtherFileError) {
      this.#otherFiles += 1;
      console.error(printable(`${file ?? 'standard input'}: ${outcome.reason.message}`));
    } else if (outcome.status === 'rejected' && isForLackOfAnswers(outcome.reason)) {
      this.#unconfirmedLines += 1;
    } else if (outcome.status === 'rejected') {
      this.#fail(place, messageOf(outcome.reason));
    } else if (outcome.value?.acks.every((node) => node === this.#self)) {
      // The copy of this visitor does not count, since it ends with the command.
      this.#unconfirmedLines += 1;
    } else {
      this.#count(outcome.key, outcome.effect, outcome.value);
    }
  }

  #fail(place: string, problem: string): void {
    this.#failedLines += 1;
    if (this.#failedLines <= problemsMax) console.error(printable(`${place}: ${problem}`));
  }

  #count(key: string | undefined, effect: LineEffect, receipt: Receipt | undefined): void {
    this.#taken += 1;
    this.#hadDocument ||= effect !== 'added' && documentOf(key ?? '') !== undefined;
    this.#effects[effect] += 1;
    this.#showProgress(`${counted(this.#taken, 'key')} so far`);
    const change = changes.find((each) => each.effect === effect);
    if (change === undefined) return;
    if (receipt === undefined) console.log(printable(`would ${change.verb} ${JSON.stringify(key)}`));
    else if (receipt.quorum === 'under') this.#underQuorum += 1;
  }

  end(): void {
    if (this.#taken > 0) console.error(this.#counts());
    else if (!this.hasFailed) console.error(this.#nothingFound());
    if (!this.#wanted.restore && (this.#effects.newer > 0 || this.#hadDocument))
      console.error('Newer changes and deletions in the room stay. To replace them, import the file with --restore.');
    if (this.#underQuorum > 0) {
      const keys = counted(this.#underQuorum, 'key');
      console.error(`Note: the room has stored ${keys} with fewer copies than usual, because few devices are online.`);
    }
    if (this.#failedLines > 0) {
      const verb = this.#wanted.dryRun ? 'would not be' : this.#failedLines === 1 ? 'was not' : 'were not';
      console.error(`${counted(this.#failedLines, 'line')} ${verb} imported: correct the file, and import it again.`);
    }
    if (this.#unconfirmedLines > 0) {
      const lines = counted(this.#unconfirmedLines, 'line');
      console.error(
        `No device has confirmed ${lines}. Open the app on a device, check that the room is not full, and run this command again.`,
      );
    }
  }

  /** "Imported 3 keys (2 added, 1 deleted); 5 there already; 1 newer in the room." */
  #counts(): string {
    const { same, newer } = this.#effects;
    const kinds = changes
      .filter(({ effect }) => this.#effects[effect] > 0)
      .map((change) => `${formatted(this.#effects[change.effect])} ${change.counted}`);
    const changed = `${this.#wanted.dryRun ? 'Would import' : 'Imported'} ${counted(this.#taken - same - newer, 'key')}`;
    const parts = [kinds.length > 0 ? `${changed} (${kinds.join(', ')})` : changed];
    if (same > 0) parts.push(`${formatted(same)} already there`);
    if (newer > 0) parts.push(`${formatted(newer)} newer in the room`);
    return `${parts.join('; ')}.`;
  }

  #nothingFound(): string {
    const { prefix } = this.#wanted;
    const why = prefix === '' ? 'the file has no keys' : `no key in the file begins with ${JSON.stringify(prefix)}`;
    return printable(`Imported 0 keys: ${why}.`);
  }
}
