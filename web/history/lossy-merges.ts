/** Finds the merges that have lost data in all histories of a store. It reads a history again only when that has changed. */

import type { VersionNode } from '../../src/history/graph.ts';
import type { KeyHistory, SeenVersion } from '../../src/history/key-history.ts';
import { lossesOf } from '../../src/history/losses.ts';
import type { Story } from '../../src/history/story.ts';
import type { Histories } from './histories.ts';
import { StoredStory } from './stored-story.ts';

export interface LossyMerge {
  readonly key: string;
  readonly history: KeyHistory;
  readonly version: SeenVersion;
  /** The parts that it has lost. */
  readonly lost: readonly string[];
  /** False if a write that this tab has missed may have removed these on purpose. */
  readonly isCertain: boolean;
}

interface Found {
  readonly revision: number;
  readonly merges: readonly LossyMerge[];
}

/** A value or a sibling may arrive after its merge. So these latest versions are judged again at each change, and older ones only once. */
const unsettled = 50;

export class LossyMerges {
  readonly #ofVersion = new WeakMap<SeenVersion, LossyMerge | undefined>();
  readonly #found = new WeakMap<KeyHistory, Found>();

  /** The latest first, by the clocks of their writers. */
  of(histories: Histories): LossyMerge[] {
    const all = histories.changed().flatMap((key) => this.#ofKey(histories, key));
    return all.sort((one, other) => (other.version.time ?? 0) - (one.version.time ?? 0));
  }

  #ofKey(histories: Histories, key: string): readonly LossyMerge[] {
    const history = histories.get(key);
    if (!history) return [];
    const known = this.#found.get(history);
    if (known?.revision === history.revision) return known.merges;
    const story = new StoredStory().of(histories, key);
    const merges = (story?.nodes ?? []).flatMap((node, at, { length }) => {
      if (!story || node.kind === 'gap') return [];
      const { version } = node;
      if (at >= length - unsettled || !this.#ofVersion.has(version))
        this.#ofVersion.set(version, mergeOf(key, story, node));
      return this.#ofVersion.get(version) ?? [];
    });
    this.#found.set(history, { revision: history.revision, merges: merges.reverse() });
    return merges;
  }
}

function mergeOf(key: string, story: Story, node: VersionNode): LossyMerge | undefined {
  const losses = lossesOf(story, node).filter(({ kind }) => kind !== 'rival');
  const certain = losses.filter(({ kind }) => kind === 'dropped');
  const isCertain = certain.length > 0;
  const lost = [...new Set((isCertain ? certain : losses).map(({ text }) => text))];
  return lost.length > 0 ? { key, history: story.history, version: node.version, lost, isCertain } : undefined;
}
