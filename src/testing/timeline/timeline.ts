/**
 * The faults, writes and merges of a test in one text, which marks each merge that dropped data. The writers report their contexts,
 * so its histories are exact where the inspector's are uncertain.
 */

import { isHidden } from '../../api/room-keys.ts';
import { isSeedText } from '../../collection/item/item-format.ts';
import { tombstone } from '../../collection/item/markers.ts';
import { covers } from '../../core/dynamo/version/seen.ts';
import { type Dot, dotName } from '../../core/ids.ts';
import { contentOf, isItem } from '../../history/contents.ts';
import type { VersionNode } from '../../history/graph.ts';
import { isDelete, KeyHistory } from '../../history/key-history.ts';
import { conflictsAmong, type Loss, lossesOf, rivalNumbersOf } from '../../history/losses.ts';
import { parentsOf, Story } from '../../history/story.ts';
import { changesInWords } from './changes.ts';
import type { OwnWrite } from './own-writes.ts';

/** `ms`: since the test began. */
export type Happening = { readonly ms: number } & ({ readonly text: string } | Written);

interface Written {
  readonly ms: number;
  readonly tab: string;
  readonly write: OwnWrite;
}

/** How many parts of a write are shown, and how many characters of each. */
const most = { parts: 6, length: 100 };

const shortened = (text: string): string => (text.length > most.length ? `${text.slice(0, most.length)}…` : text);
const secondsOf = (ms: number): string => `${(ms / 1000).toFixed(2)} s`;
const lineOf = (start: string, text: string): string => `${start.padStart(9)}  ${text}`;
const placeOf = ({ room, key }: OwnWrite): string => `${room} ${key}`;
/** The strings of a JSON text that are no names of fields, with their quotes. */
const stringsIn = (text: string): string[] =>
  (text.match(/"(?:[^"\\]|\\.)*":?/g) ?? []).filter((string) => !string.endsWith(':'));
const textOf = (value: unknown): string => JSON.stringify(value);

/** Whether a tab has stored this version. A crash can lose a write before that. */
export type IsStored = (key: string, dot: Dot) => boolean;

/** Bounds the time for comparing values to a few seconds. It counts characters, so that a timeline is the same on every machine. */
class Budget {
  #left = 10_000_000;

  get isSpent(): boolean {
    return this.#left < 0;
  }

  /** Each version is compared with each other one. Their clocks take as long as 2,000 characters. */
  allows(versions: number, characters: number): boolean {
    this.#left -= versions ** 2 * characters + versions * (versions - 1) * 2000;
    return !this.isSpent;
  }
}

/** `happenings`: in the order of their times. `state`: what the application reads in the end, if that is known. */
export function timelineOf(happenings: readonly Happening[], isStored: IsStored, state?: unknown): string {
  const budget = new Budget();
  const shown = happenings.filter((each) => 'text' in each || !isHidden(each.write.key));
  const keys = new Map<string, KeyLines>();
  for (const each of shown) {
    if ('text' in each) continue;
    const lines = keys.get(placeOf(each.write)) ?? new KeyLines(each.write.key, budget, isStored);
    keys.set(placeOf(each.write), lines);
    lines.add(each);
  }
  const noted = (linesOf: () => readonly string[]): readonly string[] => {
    const [wasSpent, lines] = [budget.isSpent, linesOf()];
    const note = 'there are too many writes, so the values from here on are not compared, and no loss is marked';
    return budget.isSpent && !wasSpent ? [lineOf('', note), ...lines] : lines;
  };
  const lines = shown.flatMap((each) =>
    'text' in each ? lineOf(secondsOf(each.ms), each.text) : noted(() => keys.get(placeOf(each.write))?.of(each) ?? []),
  );
  const read = jsonOfState(state);
  return [...lines, ...[...keys.values()].flatMap((key) => noted(() => key.unmerged(read)))].join('\n');
}

/** Empty if the state is no tree. */
function jsonOfState(state: unknown): string {
  try {
    return (
      JSON.stringify(state, (_, value) => (value instanceof Set || value instanceof Map ? [...value] : value)) ?? ''
    );
  } catch {
    return '';
  }
}

class KeyLines {
  readonly #key: string;
  readonly #budget: Budget;
  readonly #isStored: IsStored;
  readonly #writes = new Map<string, Written>();
  readonly #story = new Story(new KeyHistory((stored) => new TextDecoder().decode(stored) === tombstone), (stored) =>
    contentOf(JSON.parse(new TextDecoder().decode(stored)), { textOf }),
  );
  #nodes: ReadonlyMap<string, VersionNode> | undefined;

  constructor(key: string, budget: Budget, isStored: IsStored) {
    this.#key = key;
    this.#budget = budget;
    this.#isStored = isStored;
  }

  add(written: Written): void {
    const { dot, context, isDelete, json } = written.write;
    const value = json === undefined ? undefined : new TextEncoder().encode(json);
    this.#writes.set(dotName(dot), written);
    this.#story.history.write({ dot, value }, context, isDelete);
  }

  /** Call it when all writes are added. */
  get #versions(): ReadonlyMap<string, VersionNode> {
    this.#nodes ??= new Map(
      this.#story.nodes.flatMap((node) => (node.kind === 'version' ? [[dotName(node.version.dot), node]] : [])),
    );
    return this.#nodes;
  }

  of({ ms, tab, write }: Written): string[] {
    const node = this.#versions.get(dotName(write.dot));
    if (!node) return [];
    if (isDelete(node.version))
      return [lineOf(secondsOf(ms), `  ${tab} deletes ${textOf(this.#key)}`), ...this.#defeatOf({ ms, tab, write })];
    const merged = node.edges.length > 1 ? parentsOf(node).map(this.#nameOf).join(' and ') : undefined;
    const compares = this.#budget.allows(node.edges.length, write.json?.length ?? 0);
    const text = `  ${tab} ${merged ? 'merges' : 'writes'} ${textOf(this.#key)}${this.#changesOf(node, compares)}`;
    return [
      lineOf(secondsOf(ms), merged ? `${text}, replacing ${merged}` : text),
      ...(compares ? lossesOf(this.#story, node) : []).map(this.#markOf),
    ];
  }

  /** A delete removes only the versions that it has seen, so a concurrent edit keeps the key. */
  #defeatOf({ ms, write: deletion }: Written): string[] {
    const values = [...this.#versions.values()].flatMap((node) => {
      const written = this.#writes.get(dotName(node.version.dot));
      return written && !isDelete(node.version) && !isSeedText(written.write.json ?? '') ? { node, ...written } : [];
    });
    const stored = values.filter(({ write }) => this.#isStored(this.#key, write.dot));
    const winner = values.find(({ write: { dot, context }, ms: writtenMs }) => {
      const isConcurrent = !covers(context, deletion.dot) && !covers(deletion.context, dot);
      // A later put without a context has made the key anew.
      const isEdit = context.length > 0 || writtenMs <= ms;
      return isConcurrent && isEdit && stored.some(({ node }) => covers(node.clock, dot));
    });
    const reason = 'the delete has not seen that edit, so the key keeps a value';
    return winner ? [lineOf('!', `    OVERRULED by ${this.#nameOf(winner.node)}: ${reason}`)] : [];
  }

  /** Each reader merges these versions itself, so a loss needs no write. */
  unmerged(read: string): string[] {
    const replaced = new Set(this.#story.nodes.flatMap(parentsOf));
    const siblings = [...this.#versions.values()].filter(
      (node) => !replaced.has(node) && !isDelete(node.version) && this.#isStored(this.#key, node.version.dot),
    );
    if (siblings.length < 2) return [];
    const contents = siblings.map(({ version }) => this.#story.contentOf(version));
    const compares = this.#budget.allows(siblings.length, contents[0]?.text.length ?? 0);
    const conflicts = compares ? conflictsAmong(this.#story, siblings) : [];
    const areItems = contents.every((content) => isItem(content?.value));
    if (areItems && conflicts.length === 0) return [];
    const merger = areItems ? 'The collection merges them' : 'Your code merges them when it reads the key';
    return [
      lineOf('end', `${textOf(this.#key)} has ${siblings.length} concurrent versions. ${merger}:`),
      ...siblings.map((node, at) => lineOf('', `  ${this.#nameOf(node)}: ${shortened(contents[at]?.text ?? '?')}`)),
      ...(areItems || !compares ? conflicts : this.#lossesOfRead(siblings, read)).map(this.#markOf),
    ];
  }

  /** A read may transform values. So it has dropped a sibling's new strings only if it has all those of another. */
  #lossesOfRead(siblings: readonly VersionNode[], read: string): Loss[] {
    const sides = siblings.map((of) => {
      const others = siblings.filter((other) => other !== of);
      const added = this.#story.newIn(of, others).filter(({ text }) => stringsIn(text).length > 0);
      const unread = added.filter(({ text }) => !stringsIn(text).every((string) => read.includes(string)));
      return { of, unread, isRead: added.length > 0 && unread.length === 0, others };
    });
    return sides.flatMap(({ of, unread, others }): Loss[] =>
      sides.some(({ isRead }) => isRead)
        ? unread.map(({ text }) => ({ of, text, kind: 'dropped' }))
        : rivalNumbersOf(this.#story, of, others).map(({ text }) => ({ of, text, kind: 'rival' })),
    );
  }

  readonly #nameOf = ({ version }: VersionNode): string => {
    const { tab = 'unknown', ms = 0 } = this.#writes.get(dotName(version.dot)) ?? {};
    return `${tab}'s write at ${secondsOf(ms)}`;
  };

  readonly #markOf = ({ of, text, kind }: Loss): string => {
    const loss = `${shortened(text)} of ${this.#nameOf(of)}`;
    if (kind === 'dropped') return lineOf('!', `    DROPPED ${loss}`);
    const reason = kind === 'rival' ? ': a concurrent write has changed that number too' : '';
    return lineOf('?', `    MAY HAVE DROPPED ${loss}${reason}`);
  };

  /** The whole value, if there is nothing to compare it with. */
  #changesOf(node: VersionNode, compares: boolean): string {
    const json = this.#writes.get(dotName(node.version.dot))?.write.json;
    const changes = compares && node.edges.length === 1 ? this.#story.changesOf(node) : undefined;
    const whole = compares ? this.#story.contentOf(node.version)?.text : json;
    if (!changes?.isOwn) return whole === undefined ? '' : `: ${shortened(whole)}`;
    const [before, after] = [...parentsOf(node), node].map(({ version }) => this.#story.contentOf(version));
    const parts = changesInWords(changes, before, after).map(shortened);
    const rest = parts.length > most.parts ? [`and ${parts.length - most.parts} more`] : [];
    return `: ${[...parts.slice(0, most.parts), ...rest].join(', ') || 'no change'}`;
  }
}
