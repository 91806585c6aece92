/** Hides the databases of tabs behind a cut, so that this tab neither copies nor takes over their nodes. */
import type { NodeId } from '../core/ids.ts';
import type { Cuts } from './cuts.ts';
import type { NodeData, Orphans, StoreHost } from './host.ts';

export function uncutOrphans({ orphans, cutNotices, node: self }: StoreHost, cuts: Cuts): Orphans | undefined {
  if (orphans === undefined) return undefined;
  const uncut = async (nodes: readonly NodeId[]): Promise<readonly NodeId[]> => {
    const closedToThisTab = nodes.some((node) => node !== self) ? await cutNotices?.read() : [];
    return nodes.filter((node) => !cuts.hidesDatabase(node) && !closedToThisTab?.includes(node));
  };
  /** A copy takes time, so the cut may begin before a page of entries is read. */
  const check = async (node: NodeId): Promise<void> => {
    if ((await uncut([node])).length === 0) throw new Error('the tab is behind a cut');
  };
  async function* checked(node: NodeId, rest: NonNullable<NodeData['stored']['rest']>) {
    for await (const entries of rest) {
      await check(node);
      yield entries;
    }
  }
  return {
    ...orphans,
    all: async () => uncut(await orphans.all()),
    free: async () => uncut(await orphans.free()),
    peek: (node, use) =>
      orphans.peek(node, async (data) => {
        await check(node);
        const { stored } = data;
        await use({
          stored: stored.rest ? { ...stored, rest: checked(node, stored.rest) } : stored,
          read: (read) => data.read(read),
        });
      }),
  };
}
