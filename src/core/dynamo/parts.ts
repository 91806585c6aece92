/**
 * Creates the parts of a Dynamo node, and passes each its dependencies. compose.ts makes the paper's node of them. wiring/parts.ts takes the
 * same parts, and adds what browsers need.
 */

import { Handlers, type Registrant } from '../step/handlers.ts';
import { Gets } from './coordinator/get.ts';
import { HedgeBudget } from './coordinator/hedging.ts';
import { Loads } from './coordinator/loads.ts';
import { Puts } from './coordinator/put.ts';
import { Receipts } from './coordinator/receipts.ts';
import { Writer } from './coordinator/writer.ts';
import type { DynamoEnvironment } from './environment.ts';
import type { Reaped } from './extensions/forgetting.ts';
import { Detector } from './membership/detector.ts';
import { DirectLinks } from './membership/direct-links.ts';
import { Membership } from './membership/membership.ts';
import { DiskEvents } from './reactions/disk-events.ts';
import { JoinsAndLeaves } from './reactions/joins-and-leaves.ts';
import { PeerEvents } from './reactions/peer-events.ts';
import { RepairSchedule } from './reactions/repair-schedule.ts';
import { RingChanges } from './reactions/ring-changes.ts';
import { AntiEntropy } from './repair/anti-entropy.ts';
import { AntiEntropyAnswers } from './repair/anti-entropy-answers.ts';
import { FreeSpace } from './repair/free-space.ts';
import { HandOff } from './repair/hand-off.ts';
import { Hints } from './repair/hints.ts';
import { Outgoing } from './repair/outgoing.ts';
import { RefusingPeers } from './repair/refusing-peers.ts';
import { Scrub } from './repair/scrub.ts';
import { Entrance } from './replica/entrance.ts';
import { EntryLoader } from './replica/entry-loader.ts';
import { NodeNote } from './replica/node-note.ts';
import { Offers } from './replica/offers.ts';
import type { Replica } from './replica/replica.ts';
import { ReplicaAnswers } from './replica/replica-answers.ts';
import { ValueReader } from './replica/value-reader.ts';
import { WaitingValues } from './replica/waiting-values.ts';

export type DynamoParts = ReturnType<typeof createParts<Reaped>>;

/** Creates the parts, and registers their handlers. The caller gives the environment its sources and its listeners. */
export function createParts<R extends Reaped>(env: DynamoEnvironment, replica: Replica<R>) {
  const handlers = new Handlers();

  const membership = new Membership(env);
  const detector = new Detector(env, {
    isHidden: (node) => membership.isHidden(node),
    isBusy: (node) => env.pacing.isBusy(node),
  });

  const writer = new Writer(env.limits, env.random);
  const entrance = new Entrance({ env, replica, writer });
  const loader = new EntryLoader(env.disk, replica, entrance, (prefix) =>
    env.out.notice({ kind: 'needs-entries', prefix }),
  );
  const note = new NodeNote(env, loader);
  const values = new ValueReader(env, replica, loader);
  const waiting = new WaitingValues(env);

  const refusing = new RefusingPeers(env);
  const handOff = new HandOff(env, replica, refusing);
  const outgoing = new Outgoing({ env, values, refusing });
  const hints = new Hints(env, replica, outgoing, refusing);
  const antiEntropy = new AntiEntropy(env, replica, outgoing, handOff, refusing, loader);

  const budget = new HedgeBudget(env);
  const loads = new Loads(env, budget, { replica, loader, entrance, waiting });
  const receipts = new Receipts(env);
  const puts = new Puts(env, writer, budget, replica, receipts);

  const ringChanges = new RingChanges({ env, membership, replica, handOff, antiEntropy });
  const parts = {
    env,
    handlers,
    // Membership
    membership,
    detector,
    silence: detector.silence,
    directLinks: new DirectLinks(env),
    // Replica
    replica,
    entrance,
    loader,
    note,
    values,
    waiting,
    answers: new ReplicaAnswers(env, replica, entrance, values, handOff),
    offers: new Offers({ out: env.out, values, waiting, entrance, stateOf: (key) => replica.state(key) }),
    // Repair
    refusing,
    freeSpace: new FreeSpace(env),
    handOff,
    outgoing,
    hints,
    antiEntropy,
    antiEntropyAnswers: new AntiEntropyAnswers(env, replica, outgoing, handOff, loader),
    scrub: new Scrub(env, replica, values),
    // Coordinator
    writer,
    loads,
    receipts,
    puts,
    gets: new Gets(env, writer, loads, budget, replica),
    // Reactions
    ringChanges,
    joinsAndLeaves: new JoinsAndLeaves({ env, membership, replica, loader, handOff, ringChanges }),
    diskEvents: new DiskEvents({ env, membership, replica, writer, loader, puts, ringChanges }),
    peerEvents: new PeerEvents({ env, handlers, membership, detector, refusing }),
    repairs: new RepairSchedule({ env, replica, note, handOff, antiEntropy, refusing }),
  };
  const registrants: readonly Registrant<typeof parts>[] = [
    membership,
    detector,
    note,
    parts.answers,
    parts.offers,
    refusing,
    outgoing,
    hints,
    antiEntropy,
    parts.antiEntropyAnswers,
    parts.scrub,
    loads,
    puts,
    parts.gets,
    ringChanges,
    parts.joinsAndLeaves,
    parts.diskEvents,
    parts.peerEvents,
    parts.repairs,
  ];
  for (const part of registrants) part.register(handlers, parts);
  return parts;
}
