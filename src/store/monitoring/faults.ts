/** The faults that a store injects into itself, with their arguments checked. */
import type { Store } from '../../api/api.ts';
import { ClosedError } from '../../api/errors.ts';
import type { FaultPort } from '../../api/fault-port.ts';
import type { FaultInjection } from '../../api/faults.ts';
import { checkNames, describeValue } from '../../api/options.ts';
import { isChunk } from '../../core/file-keys.ts';
import { dotName, type NodeId } from '../../core/ids.ts';
import type { StoreParts } from '../store-parts.ts';
import { observeFlow } from './data-flow.ts';
import { observeSiblings } from './siblings.ts';

/** In ms. Messages to a paused node are kept in memory until it goes on. */
const longestPause = 60_000;

export const faultsOf = ({ driver, shutdown }: StoreParts): FaultInjection => ({
  cut(nodes, options = {}) {
    checkNames('options', options, ['direction']);
    const { direction = 'both' } = options;
    const checked = checkedNodes('cut', nodes);
    if (!['both', 'send', 'receive'].includes(direction)) {
      throw new TypeError(`cut: direction must be 'both', 'send' or 'receive', not ${describeValue(direction)}`);
    }
    driver.startNow();
    driver.cuts.cut(checked, direction);
  },
  heal: (nodes) => driver.cuts.heal(nodes === undefined ? nodes : checkedNodes('heal', nodes)),
  pause(ms) {
    if (typeof ms !== 'number' || !(ms > 0 && ms <= longestPause)) {
      throw new RangeError(`pause: ms must be a number above 0 and at most ${longestPause}, not ${describeValue(ms)}`);
    }
    driver.startNow();
    driver.pause(ms);
  },
  crash() {
    driver.die();
    return shutdown.close(new ClosedError('this node was killed by `faults.crash()`: open the store again'));
  },
});

export const createFaultPort = (parts: StoreParts, store: Store<unknown>): FaultPort => ({
  closed: parts.driver.closed,
  transport: parts.host.ports.transport,
  self: () => parts.host.node ?? parts.opened.self,
  store: () => (parts.keeperCare || parts.driver.starting ? store : undefined),
  observe: (tell) =>
    observeFlow(parts.driver, (event) => tell('key' in event ? { ...event, key: parts.nameOf(event.key) } : event)),
  observeSiblings: (tell) => observeSiblings(parts, store, tell),
  follow: (rule) => parts.driver.cuts.follow(rule),
  unfollow: (rule) => parts.driver.cuts.unfollow(rule),
  hasKeeper() {
    const state = parts.host.ports.transport.keeper?.()?.state ?? 'none';
    return state === 'unknown' ? undefined : state !== 'none';
  },
  async readOtherTabs() {
    await parts.otherTabs?.look();
    await parts.otherTabs?.copying;
  },
  keys: () => [...parts.node.held()].flatMap(({ key }) => parts.names.plain(key) ?? []).filter((key) => !isChunk(key)),
  hintedKeys: () => [...parts.node.hintedKeys()].map(parts.nameOf),
  holds: (prefix) => parts.node.env.holds.covers(parts.names.storedPrefix(prefix)),
  versions(name) {
    const { node } = parts;
    const key = parts.names.stored(name);
    const { self, holds } = node.env;
    const isStored =
      holds.covers(key) || node.explain(key).walk.some((step) => step.node === self && step.role === 'primary');
    return isStored ? node.state(key).live.map(({ dot }) => dotName(dot)) : undefined;
  },
});

function checkedNodes(name: string, nodes: NodeId[]): NodeId[] {
  if (Array.isArray(nodes) && nodes.every((node) => typeof node === 'string')) return [...nodes];
  throw new TypeError(`${name}: nodes must be a list of node ids`);
}
