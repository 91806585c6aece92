/**
 * Names for nodes: an animal and a number, such as "Otter 47", with a code, "OT47". A name follows from the node's id, unless an
 * earlier member has that animal. All tabs know the members in the same order, so they agree on the names, and a newcomer renames no member.
 * In another language the animal has another name, and the code stays. In each language, all animals differ in their first two letters.
 */

import { msg, str } from '@lit/localize';
import { isKeptZone, keeperZone } from '../../src/core/dynamo/ring/kept.ts';
import type { NodeId } from '../../src/index.ts';
import { clipped, initialsOf } from './graphemes.ts';
import { translate } from './language.ts';

export interface NodeName {
  readonly id: NodeId;
  readonly code: string;
  readonly name: string;
  /** One or two whole characters, for its disc. */
  readonly initials: string;
  /** Whether a person has typed the name. */
  readonly isTyped?: boolean;
  readonly isKept?: boolean;
  /** If the node is not a real tab, this says what kind of node it is. */
  readonly note?: string;
  /** "OT47 · Otter 47" */
  readonly label: string;
  /** 0–11 solid colours, 12–23 the same hatched. */
  readonly slot: number;
}

export type Names = (id: NodeId) => NodeName;

export const slotCount = 24;
/** The first colours of the palette differ clearly in hue. */
export const hueCount = 8;
/** The slots in the order in which they are used up: the hues, the muted colours, and all of them hatched. */
const tiers = [
  { from: 0, size: hueCount },
  { from: hueCount, size: 4 },
  { from: 12, size: 12 },
];

export const animals = [
  'Otter',
  'Lynx',
  'Fox',
  'Heron',
  'Badger',
  'Wren',
  'Hare',
  'Owl',
  'Seal',
  'Deer',
  'Mole',
  'Crane',
  'Bear',
  'Wolf',
  'Elk',
  'Ibis',
  'Kiwi',
  'Puffin',
  'Tern',
  'Newt',
  'Toad',
  'Yak',
  'Zebra',
  'Gecko',
  'Marten',
  'Swan',
  'Raven',
  'Panda',
  'Lemur',
  'Koala',
  'Jay',
  'Goose',
  'Dove',
  'Vole',
  'Bison',
  'Alpaca',
  'Tapir',
  'Shrew',
  'Quail',
  'Robin',
  'Stork',
  'Pika',
  'Loon',
  'Mink',
  'Walrus',
  'Gannet',
  'Duck',
  'Finch',
];

/** Two letters that no earlier animal of the list has. */
const codes = animals.map((name) => name.slice(0, 2).toUpperCase());

const numbers = { from: 10, count: 90 };

/** If two nodes would share a name, a part of their ids is added. They share a colour only if there are more nodes than colours. */
export function nameMembers(members: readonly { readonly id: NodeId }[]): Names {
  const chosen = animalsOf(members);
  const bearers = tally(members.map(({ id }) => nameOf(id, chosen.get(id)).code));
  const slots = slotsOf(members);
  return (id) => {
    const { code, name } = nameOf(id, chosen.get(id));
    const more = (bearers.get(code) ?? 0) > 1 ? id.slice(-3) : '';
    const said = { code: `${code}${more}`, name: more ? `${name} ${more}` : name };
    const slot = slots.get(id) ?? hashOf(id) % hueCount;
    return { id, ...said, initials: clipped(name, 2), label: `${said.code} · ${said.name}`, slot };
  };
}

/** The nodes that go by another name than their animal. */
interface OtherNames {
  readonly typed?: ReadonlyMap<NodeId, string> | undefined;
  readonly simulated: readonly NodeId[];
  readonly kept: readonly NodeId[];
  /** The kept nodes that the server runs. */
  readonly keepers?: readonly NodeId[];
}

/**
 * The one name of each node. Helpers and kept nodes have no animals, so that they are not taken for tabs. If several of these nodes
 * have the same typed name, each one's animal tells them apart.
 */
export function nameNodes(ids: readonly NodeId[], { typed, simulated, kept, keepers }: OtherNames): Names {
  const byAnimal = nameMembers(ids.map((id) => ({ id })));
  const bearers = tally(ids.flatMap((id) => typed?.get(id) ?? []));
  return (id) => {
    const animal = byAnimal(id);
    if (simulated.includes(id)) {
      const number = simulated.indexOf(id) + 1;
      return { ...renamed({ ...animal, code: `H${number}` }, msg(str`Helper ${number}`)), note: msg('simulated') };
    }
    if (kept.includes(id)) {
      const name = keepers?.includes(id) ? msg('Keeper') : msg('Kept node');
      const unique = kept.length > 1 ? `${name} ${kept.toSorted().indexOf(id) + 1}` : name;
      return { ...renamed(animal, unique), isKept: true };
    }
    const name = typed?.get(id);
    if (name === undefined) return animal;
    const unique = (bearers.get(name) ?? 0) > 1 ? `${name} (${animal.name})` : name;
    return { ...renamed(animal, unique), initials: initialsOf(name), isTyped: true };
  };
}

export interface Devices {
  /** The zone of each node. Earlier nodes choose their animals and colours first. */
  readonly zones: ReadonlyMap<NodeId, string>;
  /** By zone. */
  readonly userNames: ReadonlyMap<string, string>;
}

/** For the inspector of an application: each node has the name and the colour of its device. Further tabs of a device are numbered. */
export function nameByDevice({ zones, userNames }: Devices): Names {
  const ids = [...zones.keys()];
  const kept = ids.filter((id) => isKeptZone(zones.get(id) ?? ''));
  const keepers = kept.filter((id) => zones.get(id) === keeperZone);
  const deviceOf = (id: NodeId): string => (kept.includes(id) ? id : (zones.get(id) ?? id));
  const names = nameNodes([...new Set(ids.map(deviceOf))], { typed: userNames, simulated: [], kept, keepers });
  return (id) => {
    const device = names(deviceOf(id));
    const code = device.isTyped || device.isKept ? clipped(device.name, 4) : device.code;
    const tab = ids.filter((other) => deviceOf(other) === device.id).indexOf(id) + 1;
    if (tab <= 1) return { ...device, id, code };
    const initials = `${clipped(device.name, 1)}${tab}`;
    return { ...device, id, code: `${code}·${tab}`, name: `${device.name} (tab ${tab})`, initials };
  };
}

const renamed = (animal: NodeName, name: string): NodeName => ({
  ...animal,
  name,
  initials: initialsOf(name),
  label: `${animal.code} · ${name}`,
});

function tally(texts: readonly string[]): ReadonlyMap<string, number> {
  const counts = new Map<string, number>();
  for (const text of texts) counts.set(text, (counts.get(text) ?? 0) + 1);
  return counts;
}

/** Each node has its own colour of the first tier that has a free one, or the next free one of that tier. */
function slotsOf(members: readonly { readonly id: NodeId }[]): Map<NodeId, number> {
  const slots = new Map<NodeId, number>();
  const taken = new Set<number>();
  for (const { id } of members) {
    const hash = hashOf(id);
    const wanted = tiers.flatMap(({ from, size }) =>
      Array.from({ length: size }, (_, at) => from + ((hash + at) % size)),
    );
    const slot = wanted.find((each) => !taken.has(each)) ?? hash % hueCount;
    taken.add(slot);
    slots.set(id, slot);
  }
  return slots;
}

/** Each node gets its own animal, or the next free one while there are any. */
function animalsOf(members: readonly { readonly id: NodeId }[]): Map<NodeId, number> {
  const chosen = new Map<NodeId, number>();
  const taken = new Set<number>();
  for (const { id } of members.slice(0, animals.length)) {
    let animal = ownAnimal(id);
    while (taken.has(animal)) animal = (animal + 1) % animals.length;
    taken.add(animal);
    chosen.set(id, animal);
  }
  return chosen;
}

const ownAnimal = (id: NodeId): number => hashOf(id) % animals.length;

function nameOf(id: NodeId, animal = ownAnimal(id)): { code: string; name: string } {
  const hash = hashOf(id);
  const number = numbers.from + (Math.floor(hash / animals.length) % numbers.count);
  return { code: `${codes[animal] ?? ''}${number}`, name: `${translate(animals[animal] ?? '')} ${number}` };
}

/** FNV-1a, and a last mix, because the ids of tests are not random. */
function hashOf(id: NodeId): number {
  let hash = 0x811c9dc5;
  for (const letter of id) hash = Math.imul(hash ^ (letter.codePointAt(0) ?? 0), 0x01000193);
  hash = Math.imul(hash ^ (hash >>> 16), 0x85ebca6b);
  return (hash ^ (hash >>> 13)) >>> 0;
}
