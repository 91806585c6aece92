/** The parts of a run with collections (`withCollections`): the tabs' collections, and their checkers. */
import { CollectionEditsChecker } from '../checkers/collection-edits.ts';
import type { FinalQuorumChecker } from '../checkers/final-quorum.ts';
import { PrefixWatchesChecker } from '../checkers/prefix-watches.ts';
import { SeededItemsChecker } from '../checkers/seeded-items.ts';
import type { Unsettled } from '../checkers/settled.ts';
import type { Clients } from '../load/clients.ts';
import { Collections } from '../load/collections.ts';
import type { Workload } from '../load/workload.ts';
import type { World } from '../world/world.ts';

export interface CollectionsRun {
  readonly workload: Workload;
  unsettled(): Unsettled[];
  /** At rest, each tab opens its collection again, and every second one releases the prefix. `rest` waits until they are live. */
  openAgain(rest: () => void): void;
}

export function addCollections(world: World, clients: Clients, finalQuorum: FinalQuorumChecker): CollectionsRun {
  const collections = new Collections(world, clients);
  const watches = new PrefixWatchesChecker(world, collections, finalQuorum);
  const edits = new CollectionEditsChecker(world, collections);
  const seeded = new SeededItemsChecker(world, collections);
  collections.listen(watches, edits, seeded);
  world.observe(collections, watches, edits, seeded);
  return {
    workload: collections,
    unsettled: () => watches.unsettled(),
    openAgain: (rest) => {
      watches.isAtRest = true;
      for (const [at, host] of [...collections.tabs.keys()].entries()) collections.open(host, at % 2 === 0);
      rest();
      watches.isAtRest = false;
    },
  };
}
