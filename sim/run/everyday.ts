/** One run of an everyday room (sim/everyday). Invariant: the outcome depends only on the calendar and the core. */
import { AcksChecker } from '../checkers/acks.ts';
import { AdmissionChecker } from '../checkers/admission.ts';
import { AvailableChecker } from '../checkers/available.ts';
import { BoundsChecker } from '../checkers/bounds.ts';
import { DropsChecker } from '../checkers/drops.ts';
import { ForgottenChecker } from '../checkers/forgotten.ts';
import { UnsyncedChecker } from '../checkers/unsynced.ts';
import { ValuesChecker } from '../checkers/values.ts';
import { VersionsChecker } from '../checkers/versions.ts';
import { WritersChecker } from '../checkers/writers.ts';
import type { Calendar } from '../everyday/calendar.ts';
import { MembersChecker, MetadataChecker, TrafficChecker } from '../everyday/growth.ts';
import { Room } from '../everyday/room.ts';
import { Clients } from '../load/clients.ts';
import type { CreateCore } from '../world/host.ts';
import { World } from '../world/world.ts';
import { Coverage } from './coverage.ts';
import type { Outcome } from './run.ts';
import { Story } from './story.ts';

export function simulateEveryday(calendar: Calendar, create: CreateCore, trace?: (line: string) => void): Outcome {
  const world = new World(calendar.plan, create);
  const story = trace && new Story(world, trace);
  if (story) world.observe(story);
  const clients = new Clients(world);
  world.observe(
    new WritersChecker(world),
    clients,
    new Coverage(world),
    new VersionsChecker(world),
    new DropsChecker(world),
    new AcksChecker(world),
    new ForgottenChecker(world),
    new AdmissionChecker(world),
    new BoundsChecker(world),
    new AvailableChecker(world, clients),
    new ValuesChecker(world),
    new UnsyncedChecker(world),
    new MembersChecker(world),
    new MetadataChecker(world),
    new TrafficChecker(world),
  );
  const room = new Room(world, clients, calendar);
  for (const occasion of calendar.occasions) if (!world.broken) world.attempt(() => room.play(occasion));
  story?.end();
  const operations = world.log.count;
  return {
    seed: calendar.plan.seed,
    events: world.steps,
    simulatedMs: world.now,
    operations,
    scheduled: { faults: Object.values(room.faults).reduce((sum, count) => sum + count, 0), operations },
    faults: room.faults,
    violations: world.violations,
    coverage: Object.fromEntries([...world.marks].sort()),
    sets: {},
    traceHash: world.hash.hex,
    settledMs: undefined,
  };
}
