/**
 * Decides which data a merge has lost. A merging write also makes an edit of its own, so not all that it drops is a loss.
 * Invariant: a sum that was added up, a set's removal and a part that all siblings have are no loss.
 */
import { fieldIn, shownIn, writesOf } from '../collection/item/field.ts';
import { type Item, isUsers, mergeItems } from '../collection/item/item.ts';
import { compareStamps } from '../collection/item/stamp.ts';
import { isSameJson } from '../collection/json.ts';
import { hasEditsOf, inAll, inAny, itemOf, lacking, type Part } from './contents.ts';
import type { VersionNode } from './graph.ts';
import { parentsOf, type Story } from './story.ts';

export interface Loss {
  /** The sibling that had the data. */
  readonly of: VersionNode;
  readonly text: string;
  /**
   * `doubtful`: a write that is not recorded may have had the part, and another branch may have removed it.
   * `rival`: several siblings have changed this number, and the values do not show whether all changes count.
   */
  readonly kind: 'dropped' | 'doubtful' | 'rival';
}

/** Empty unless the version is known to be a merge. */
export function lossesOf(story: Story, node: VersionNode): Loss[] {
  const merged = node.edges.length > 1 ? story.contentOf(node.version) : undefined;
  const changes = merged && story.changesOf(node);
  if (!merged || !changes?.isOwn) return [];
  const siblings = parentsOf(node);
  const conflicts = conflictsAmong(story, siblings);
  const shared = inAll(siblings.map((sibling) => story.partsOf(sibling) ?? []));
  const isEdited = ({ name }: Part) => name !== undefined && changes.added.some((part) => part.name === name);
  return siblings.flatMap((of): Loss[] => {
    const content = story.contentOf(of.version);
    const hasItsEdits = content && hasEditsOf(merged, content);
    if (hasItsEdits) return conflicts.filter((loss) => loss.of === of);

    const others = siblings.filter((other) => other !== of);
    const { parts = [], doubtful = [] } = changes.dropped.find((each) => each.of === of) ?? {};
    const unedited = (some: readonly Part[]) =>
      hasItsEdits === false ? some : lacking(some, shared).filter((part) => !isEdited(part));
    const named = (kind: Loss['kind'], some: readonly Part[]) => some.map(({ text }) => ({ of, text, kind }));
    const [dropped, unproven] = [
      unedited(parts),
      doubtful.length > 0 ? unedited(inAll([doubtful, story.newIn(of, others)])) : [],
    ];
    const rivals = rivalNumbersOf(story, of, others);
    return [
      ...named('dropped', dropped),
      ...named('doubtful', unproven),
      ...named('rival', lacking(rivals, [...dropped, ...unproven])),
    ];
  });
}

/** The numbers that both this sibling and another one have changed. */
export function rivalNumbersOf(story: Story, sibling: VersionNode, others: readonly VersionNode[]): readonly Part[] {
  const sharedWith = (other: VersionNode): Part[] => {
    const names = story.newIn(other, [sibling]).map(({ name }) => name);
    return story.newIn(sibling, [other]).filter(({ name, isNumber }) => isNumber && names.includes(name));
  };
  return story.partsOf(sibling)?.some(({ isNumber }) => isNumber) ? inAny(others.map(sharedWith)) : [];
}

/** The fields of items that a concurrent write of the field wins over. A collection hides them as soon as it has both siblings. */
export function conflictsAmong(story: Story, siblings: readonly VersionNode[]): Loss[] {
  const sides = siblings.flatMap((of) => {
    const item = itemOf(story.contentOf(of.version)?.value);
    return item ? [{ of, item }] : [];
  });
  const merged = mergeItems(sides.map(({ item }) => item));
  return sides.flatMap(({ of, item }) =>
    [...item.fields.keys()]
      .filter((name) => hasLost(item, name, merged))
      .flatMap((name): Loss[] => {
        const [own, winner] = [item, merged].map((each) => writesOf(fieldIn(each, name))[0]?.value);
        const text = `${name}: ${JSON.stringify(shownIn(fieldIn(item, name)))}`;
        if (!isSameJson(own, winner)) return [{ of, text, kind: 'dropped' }];
        return typeof own === 'number' ? [{ of, text, kind: 'rival' }] : [];
      }),
  );
}

function hasLost(item: Item, name: string, merged: Item): boolean {
  const [[own], writes] = [writesOf(fieldIn(item, name)), writesOf(fieldIn(merged, name))];
  if (own?.value === undefined || !isUsers(own)) return false;
  return writes.slice(1).some(({ stamp }) => compareStamps(stamp, own.stamp) === 0);
}
