/** The acknowledged writes of the shop, and the nodes that have them on disk. */
import type { Dot, NodeId } from '../../../src/core/ids.ts';
import type { Input, Ready } from '../../../src/core/ready.ts';
import type { Edit } from '../ledger.ts';
import type { TappedNode } from '../wiretap.ts';
import type { World } from '../world.ts';
import { copiesWanted } from './setup.ts';
import type { CornerShop, ShopTab } from './shop.ts';

export interface Write {
  readonly key: string;
  readonly edit: Edit;
  readonly dot: Dot;
  /** The network partitions during which it was made. */
  readonly cuts: readonly ReadonlySet<unknown>[];
  /** The nodes in its receipt. */
  readonly acks: readonly NodeId[];
}

export const isOn = ({ node }: Pick<ShopTab, 'node'>, { key, dot }: Write): boolean => node.knows(key, dot);

export const areOn = (tabs: readonly ShopTab[], writes: readonly Write[]): boolean =>
  writes.every((write) => tabs.some((tab) => isOn(tab, write)));

/** Whether fewer tabs than wanted have all these writes, although there are enough tabs. */
export const isThin = (tabs: readonly ShopTab[], writes: readonly Write[]): boolean =>
  tabs.filter((tab) => writes.every((write) => isOn(tab, write))).length < Math.min(copiesWanted, tabs.length);

const isValue = ({ edit }: Write): boolean => edit.kind !== 'delete';

export class Copies {
  readonly #world: World;
  readonly #shop: CornerShop;
  readonly #writes = new Map<string, Write[]>();
  /** By node and key, the dot of the write that is under way. */
  readonly #named = new Map<string, Pick<Write, 'dot' | 'cuts'>>();
  /** The nodes whose databases an heir has deleted. */
  readonly #inherited = new Set<NodeId>();

  constructor(world: World, shop: CornerShop) {
    this.#world = world;
    this.#shop = shop;
    world.wiretap.listeners.push((node, input, ready) => this.#stepped(node, input, ready));
  }

  #stepped({ id }: TappedNode, input: Input, { notices }: Ready): void {
    if (input.type === 'opened') this.#inherited.delete(id);
    if (input.type === 'request' && input.request.kind === 'inherited') this.#inherited.add(input.request.node);
    for (const notice of notices)
      if (notice.kind === 'named')
        this.#named.set(`${id} ${notice.key}`, { dot: notice.dot, cuts: [...this.#shop.cuts] });
  }

  acknowledge({ node }: ShopTab, key: string, edit: Edit, acks: readonly NodeId[]): void {
    const named = this.#named.get(`${node.id} ${key}`);
    if (named === undefined) throw new Error(`${node.name} has a receipt for ${key}, but has named no write`);
    this.#named.delete(`${node.id} ${key}`);
    this.#writes.set(key, [...this.latest(key).filter(isValue), { key, edit, acks, ...named }]);
  }

  /** The acknowledged writes of a key that no tab has replaced. */
  latest(key: string): Write[] {
    return this.#writes.get(key)?.filter(({ edit }) => edit.replacedBy.length === 0) ?? [];
  }

  /** The values that open tabs should have. */
  due(key: string): Write[] {
    return this.latest(key).filter((write) => isValue(write) && !this.isConfined(write));
  }

  /** Whether a write never left its tab, or its side of a network partition. */
  isConfined(write: Write): boolean {
    if (write.acks.length > 1 && write.cuts.length === 0) return false;
    const machines = this.#holders(write).map(({ program }) => program.machine);
    return machines.length < 2 || write.cuts.some((apart) => new Set(machines.map((each) => apart.has(each))).size < 2);
  }

  /** The values that are on no disk. A value is `excused` if all profiles in its receipt were cleared. */
  gone(): { readonly lost: Write[]; readonly excused: Write[] } {
    const { devices, wiretap } = this.#world;
    const remains = (id: NodeId): boolean =>
      devices.some((device) => device === wiretap.nodes.get(id)?.program.machine);
    const gone = [...this.#writes.keys()]
      .flatMap((key) => this.latest(key).filter(isValue))
      .filter((write) => !this.#holders(write).some(({ id }) => remains(id) && !this.#inherited.has(id)));
    return {
      lost: gone.filter(({ acks }) => acks.some(remains)),
      excused: gone.filter(({ acks }) => !acks.some(remains)),
    };
  }

  #holders(write: Write): TappedNode[] {
    return [...this.#world.wiretap.nodes.values()].filter((node) => isOn({ node }, write));
  }
}
