/**
 * The devices that the tabs of this browser have met. A store forgets the zone of an absent member, and all about an absent visitor. Invariant: a node
 * keeps its device and its place in the order, also in a later tab, so names and colours stay.
 */
import { keeperZone } from '../../src/core/dynamo/ring/kept.ts';
import { type NodeId, type NodeView, openSync, type Store, type SyncDevice } from '../../src/index.ts';
import { deviceNotes } from './device-notes.ts';
import { type Introduction, Introductions } from './introductions.ts';
import { asName } from './own-name.ts';
import type { Remembered } from './remembered.ts';

export class KnownDevices {
  /** All devices but this one, as of the last `note`. */
  others: readonly SyncDevice[] = [];
  readonly #store: Store<unknown>;
  readonly #introductions: Introductions;
  readonly #zones: Remembered;
  /** By node, a wall time in ms. */
  readonly #seenAt: Remembered;
  /** The node of each actor that the inspector has traced. */
  readonly #writers: Remembered;

  constructor(store: Store<unknown>, signal: AbortSignal) {
    this.#store = store;
    this.#zones = deviceNotes(store, 'zones');
    this.#seenAt = deviceNotes(store, 'seen');
    this.#writers = deviceNotes(store, 'writers');
    this.#introductions = Introductions.of(store, signal);
  }

  get introductions(): ReadonlyMap<NodeId, Introduction> {
    return this.#introductions.all;
  }

  /** The zone of each node, in the order in which this tab has met them. A node of unknown zone has its id. */
  get zones(): ReadonlyMap<NodeId, string> {
    return this.#zones.all;
  }

  /** By zone. Of a device's tabs, the one that was seen last has the present name. */
  get userNames(): ReadonlyMap<string, string> {
    const latestLast = [...this.introductions.values()].sort((a, b) => a.seenAt - b.seenAt);
    const names = new Map(latestLast.map(({ zone, name }) => [zone, asName(name)]));
    return new Map([...names].filter(([, name]) => name !== ''));
  }

  writerOf(actor: string): NodeId | undefined {
    return (
      this.#writers.all.get(actor) ?? [...this.introductions].find(([, { actors }]) => actors.includes(actor))?.[0]
    );
  }

  /** Outside of browsers, the id of a node begins with the name of its storage. */
  nodeWith(storage: string): NodeId | undefined {
    return [...this.zones.keys()].find(
      (node) => this.introductions.get(node)?.storage === storage || node.startsWith(storage),
    );
  }

  note(view: NodeView, writers: ReadonlyMap<string, NodeId>): void {
    const devices = openSync(this.#store).devices();
    this.#noteZones(view, devices);
    this.#writers.add([...writers, [view.self.actor, view.self.id]]);
    this.#seenAt.add(
      devices.flatMap(({ nodes, isReached, seenAt }) =>
        nodes.map(
          (node) => [node, String(Math.max(this.#lastSeen(node), isReached ? Date.now() : (seenAt ?? 0)))] as const,
        ),
      ),
    );
    this.others = this.#othersOf(view, devices);
  }

  /** Members come first: all tabs have them in the same order. */
  #noteZones({ self, members, visitors }: NodeView, devices: readonly SyncDevice[]): void {
    const told = [
      ...members,
      self,
      ...devices.flatMap(({ id: zone, nodes }) => nodes.map((id) => ({ id, zone }))),
      ...Array.from(this.introductions, ([id, { zone }]) => ({ id, zone })),
    ];
    const known = new Map(told.filter(({ id, zone }) => zone !== '' && zone !== id).map(({ id, zone }) => [id, zone]));
    const ids = new Set([...told.map(({ id }) => id), ...visitors]);
    const zones = Array.from(ids, (id) => [id, known.get(id) ?? this.zones.get(id) ?? id] as const);
    this.#zones.add(zones.filter(([id, zone]) => this.zones.get(id) !== zone));
  }

  #lastSeen(node: NodeId): number {
    return Math.max(Number(this.#seenAt.all.get(node)) || 0, this.introductions.get(node)?.seenAt ?? 0);
  }

  #othersOf({ self, members }: NodeView, devices: readonly SyncDevice[]): SyncDevice[] {
    const reached = new Set(devices.flatMap(({ nodes, isReached }) => (isReached ? nodes : [])));
    // The store does not list the visitors behind a gateway.
    const listed = new Set(devices.flatMap(({ nodes }) => nodes));
    for (const node of this.#introductions.present) if (!listed.has(node)) reached.add(node);
    // A member that has left may have gone on as a visitor.
    const left = new Set(
      members.filter(({ id, status }) => status === 'left' && this.#lastSeen(id) === 0).map(({ id }) => id),
    );
    const byZone = new Map<string, NodeId[]>();
    for (const [node, zone] of this.zones)
      if (zone !== self.zone && !left.has(node)) byZone.set(zone, [...(byZone.get(zone) ?? []), node]);
    return Array.from(byZone, ([id, nodes]) => ({
      id,
      nodes,
      isKeeper: id === keeperZone,
      isReached: nodes.some((node) => reached.has(node)),
      seenAt: Math.max(...nodes.map((node) => this.#lastSeen(node))) || undefined,
    }));
  }
}
