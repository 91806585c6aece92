/**
 * `faults.cut` is called at one end only, but the other end must not read this tab's database either. Each notice is the name
 * of a Web Lock: other tabs can read it while this one is frozen, and it ends with this tab, as the cut does.
 */
import type { NodeId } from '../../core/ids.ts';
import type { CutNotices } from '../../runtime/host.ts';

const prefix = 'tabring-cut/';
const all = '*';

export function cutNoticesOf(self: NodeId): CutNotices & { end(): void } {
  // Missing over plain http.
  let locks: Navigator['locks'] | undefined = globalThis.navigator?.locks;
  const releases = new Map<NodeId, () => void>();
  const post: CutNotices['post'] = (peers) => {
    const wanted = peers === 'all' ? [all] : peers;
    for (const peer of wanted) {
      if (releases.has(peer)) continue;
      const released = new Promise<void>((release) => releases.set(peer, release));
      locks?.request(`${prefix}${self}/${peer}`, {}, () => released).catch(() => undefined);
    }
    for (const [peer, release] of releases) {
      if (wanted.includes(peer)) continue;
      releases.delete(peer);
      release();
    }
  };
  return {
    post,
    async read() {
      const { held = [] } = (await locks?.query().catch(() => undefined)) ?? {};
      return held.flatMap(({ name = '' }) => {
        const [, by = '', peer] = name.split('/');
        return name.startsWith(prefix) && (peer === self || peer === all) ? [by] : [];
      });
    },
    end() {
      post([]);
      locks = undefined;
    },
  };
}
