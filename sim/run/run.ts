/**
 * One run: set-up, faults, healing, rest, and the last reads. Invariant: the outcome depends only on the plan and the
 * core.
 */

import { AcksChecker } from '../checkers/acks.ts';
import { AdmissionChecker } from '../checkers/admission.ts';
import { AvailableChecker } from '../checkers/available.ts';
import { BoundsChecker } from '../checkers/bounds.ts';
import { ClaimsChecker } from '../checkers/claims.ts';
import { DeletedChecker } from '../checkers/deleted.ts';
import { DropsChecker } from '../checkers/drops.ts';
import { EarlyDates } from '../checkers/early-dates.ts';
import { FinalQuorumChecker } from '../checkers/final-quorum.ts';
import { FlapsChecker } from '../checkers/flaps.ts';
import { ForgottenChecker } from '../checkers/forgotten.ts';
import { LiesChecker } from '../checkers/lies.ts';
import { LostChecker } from '../checkers/lost.ts';
import { OutVotingChecker } from '../checkers/out-voting.ts';
import { ReadsChecker } from '../checkers/reads.ts';
import { RingsChecker } from '../checkers/ring.ts';
import { type Unsettled, unsettled } from '../checkers/settled.ts';
import { ValuesChecker } from '../checkers/values.ts';
import { VersionsChecker } from '../checkers/versions.ts';
import { WatchesChecker } from '../checkers/watches.ts';
import { WritersChecker } from '../checkers/writers.ts';
import { Faults } from '../faults/faults.ts';
import { beginLies, endLies } from '../faults/liar.ts';
import { Clients } from '../load/clients.ts';
import { compose } from '../load/compose.ts';
import { ClientSession } from '../load/session.ts';
import type { Workload } from '../load/workload.ts';
import type { CreateCore, Host } from '../world/host.ts';
import { openLarge } from '../world/large-ring.ts';
import { shortName } from '../world/names.ts';
import type { Observer } from '../world/observer.ts';
import { isLarge, type Plan } from '../world/plan.ts';
import { textOf } from '../world/text.ts';
import { type Violation, World } from '../world/world.ts';
import { addCollections } from './collections.ts';
import { Coverage } from './coverage.ts';
import { judgeMesh, replaceKeptNode } from './mesh.ts';
import { Story } from './story.ts';

/** The counts and findings of a run. */
export interface Outcome {
  readonly seed: number;
  /** The inputs that nodes have handled. */
  readonly events: number;
  readonly simulatedMs: number;
  readonly operations: number;
  /** How many faults and operations took place. */
  readonly scheduled: { readonly faults: number; readonly operations: number };
  readonly faults: Readonly<Record<string, number>>;
  readonly violations: readonly Violation[];
  readonly coverage: Readonly<Record<string, number>>;
  /** The counts of the workloads on sets, such as `carts lost`. */
  readonly sets: Readonly<Record<string, number>>;
  readonly traceHash: string;
  /** Simulated ms from the end of the faults until all replicas were equal; undefined if they never were. */
  readonly settledMs: number | undefined;
}

/** In simulated ms. */
const bounds = {
  setUp: 60_000,
  chaos: 600_000,
  rest: 180_000,
  doubted: 61_000,
  answers: 30_000,
  calm: 25_000,
  watched: 10_000,
  leave: 120_000,
};

export function simulate(plan: Plan, create: CreateCore, trace?: (line: string) => void): Outcome {
  const world = new World(plan, create);
  const story = trace && new Story(world, trace);
  if (story) world.observe(story);
  const clients = new Clients(world);
  const workloads = new Map<string, Workload>(compose(world, clients));
  const faults = new Faults(world);
  const keys = [...workloads.values()].flatMap((workload) => workload.keys);
  const watches = new WatchesChecker(world, keys);
  // A liar may claim anything.
  const claims = plan.liars ? undefined : new ClaimsChecker(world, clients, keys);
  const lost = new LostChecker(world);
  const finalQuorum = new FinalQuorumChecker(world);
  // This one comes first: it tells the other checkers which writes a key may have forgotten.
  world.observe(new EarlyDates(world));
  if (!plan.liars) world.observe(new WritersChecker(world));
  // These checkers judge a step by what its node was told. If a member lies, they would blame the nodes that believe
  // it.
  const believing = (...judges: readonly Observer[]): readonly Observer[] => (plan.liars ? [] : judges);
  world.observe(
    clients,
    new Coverage(world),
    ...believing(new VersionsChecker(world), new DropsChecker(world)),
    new AcksChecker(world),
    new ForgottenChecker(world),
  );
  world.observe(...believing(new ReadsChecker(world)), new RingsChecker(world), watches, lost, finalQuorum);
  world.observe(...believing(new DeletedChecker(world)), new AdmissionChecker(world));
  world.observe(...believing(new BoundsChecker(world)), new AvailableChecker(world, clients));
  world.observe(new ValuesChecker(world), ...believing(new OutVotingChecker(world)));
  if (claims) world.observe(claims);
  if (plan.liars) world.observe(new LiesChecker(world));
  const collections = plan.hasCollections ? addCollections(world, clients, finalQuorum) : undefined;
  if (collections) workloads.set('collections', collections.workload);

  if (isLarge(plan.nodes)) openLarge(world);
  else setUp(world);
  // Opening a ring of tens of nodes takes more steps than most runs have.
  const countedSteps = isLarge(plan.nodes) || world.steps > plan.events / 2 ? 0 : world.steps;
  for (const workload of workloads.values()) workload.setup?.();
  const begunAt = world.steps - countedSteps;
  for (const workload of workloads.values()) workload.start();
  claims?.start();
  faults.begin();
  if (plan.liars) beginLies(world, plan.liars);
  world.run(() => world.steps - begunAt >= plan.events, world.now + bounds.chaos);
  world.note('heal');
  const dead = plan.leavesOneDead ? staysDead(world) : undefined;
  if (plan.liars) world.attempt(() => endLies(world));
  world.attempt(() => faults.heal(dead));
  if (world.mesh.isPartial) replaceKeptNode(world);
  for (const workload of workloads.values()) workload.stop();
  claims?.stop();
  halfLink(world, [...workloads.values()]);
  const reasons = () => [
    ...unsettled(world, clients),
    ...watches.behind().map((text) => ({ checker: 'watch', text })),
    ...(collections?.unsettled() ?? []),
  ];
  if (dead !== undefined) {
    if (rest(world, () => unsettled(world, clients, true))) world.mark('rest without the dead');
    if (dead.state === 'down') world.start(dead);
  }
  const healedAt = world.now;
  const settled = rest(world, reasons);
  for (const write of world.log.writes.values()) if (world.lies.hasTouched(write)) write.excused = true;
  const settledMs = settled ? world.now - healedAt : undefined;
  if (!world.broken) {
    if (settled && restsAgain(world, reasons)) quiet(world);
    // After a refused write, a node doubts its disk for a minute ([STO-12]).
    if (world.marks.has('write failed')) world.pass(Math.max(0, healedAt + bounds.doubted - world.now));
    lastReads(world, [...workloads.values()], lost, finalQuorum);
    world.tell((observer) => observer.atRest?.());
    if (settled) collections?.openAgain(() => rest(world, reasons));
    if (settled && world.mesh.isPartial) judgeMesh(world);
    if (plan.liars) cure(world, reasons);
    else if (settled && plan.allLeave) allLeave(world);
  }
  story?.end();
  return {
    seed: plan.seed,
    events: world.steps,
    simulatedMs: world.now,
    operations: world.log.count,
    scheduled: { faults: faults.scheduled, operations: clients.scheduled },
    faults: Object.fromEntries(faults.counts),
    violations: world.violations,
    coverage: Object.fromEntries([...world.marks].sort()),
    sets: countsOf(workloads),
    traceHash: world.hash.hex,
    settledMs,
  };
}

function countsOf(workloads: ReadonlyMap<string, Workload>): Record<string, number> {
  const named = [...workloads].flatMap(([kind, workload]) =>
    Object.entries(workload.counts?.() ?? {}).map(([what, count]) => [`${kind} ${what}`, count] as const),
  );
  return Object.fromEntries(named);
}

function setUp(world: World): void {
  const { nodes, together } = world.plan;
  for (let index = 0; index < nodes; index++) {
    const host = world.addHost();
    if (index > 0 && together) world.after(world.random.int(0, 300), () => world.start(host));
    else world.start(host);
    if (!together) world.run(() => host.joined, world.now + bounds.setUp);
  }
  world.run(() => world.hosts.every(({ joined }) => joined), world.now + bounds.setUp);
}

/** [L6] After all other faults have ended, one link works in one direction only. Then it is mended, too. */
function halfLink(world: World, workloads: readonly Workload[]): void {
  if (world.oneWay === undefined) return;
  world.pass(bounds.calm);
  for (const workload of workloads) workload.start();
  const flaps = new FlapsChecker(world);
  for (let looks = 0; looks < bounds.watched / 250; looks++) {
    flaps.look();
    world.pass(250);
  }
  for (const workload of workloads) workload.stop();
  flaps.judge();
  world.mark('one-way link for good');
  world.network.heal();
}

/** The host that stays down: one that is down already, else any that the others can do without. */
function staysDead(world: World): Host | undefined {
  const members = world.hosts.filter(({ state, leaving }) => state !== 'gone' && !leaving);
  if (members.length < 4) return undefined;
  const tabs = members.filter(({ id }) => !world.mesh.kept.has(id));
  return tabs.find(({ state }) => state === 'down') ?? world.random.pick(tabs);
}

/** Waits until nothing is left to do, and reports what is left at the time limit. */
function rest(world: World, reasons: () => readonly Unsettled[]): boolean {
  const until = world.now + bounds.rest;
  while (!world.broken && world.now < until) {
    world.pass(500);
    if (reasons().length === 0) return true;
  }
  if (!world.broken)
    for (const { checker, text } of reasons().slice(0, 5)) world.report(checker, `not at rest: ${text}`);
  return false;
}

/** A request that was still under way may have left a copy somewhere. So wait for its end, and for rest once more. */
function restsAgain(world: World, reasons: () => readonly Unsettled[]): boolean {
  world.pass(world.plan.node.times.requestTimeout);
  return rest(world, reasons);
}

/**
 * [L4] After all replicas are equal and all requests have ended, no state flows. The exception: if two rooms have
 * become one, some nodes may forget a write a day later than others ([DEL-2]), and it flows once more. This can happen
 * on each day for which a write is remembered.
 */
function quiet(world: World): void {
  const sent = (): number => world.live().reduce((sum, host) => sum + (host.core?.view().repair.sent ?? 0), 0);
  const { reapMemory, day, syncInterval } = world.plan.node.times;
  const days = Math.ceil(reapMemory / day) + 1;
  // A write flows in the comparison after it was forgotten, which may fall into the next try.
  const forgotten = [undefined, world.marks.get('forgotten')];
  for (let tries = 1; ; tries++) {
    const before = sent();
    world.pass(2 * syncInterval);
    const states = sent() - before;
    if (states === 0) return;
    forgotten.push(world.marks.get('forgotten'));
    if (tries <= days + 1 && forgotten.at(-1) !== forgotten.at(-3)) continue;
    return world.report('L4', `${states} states were sent between equal replicas`);
  }
}

/**
 * [XFER-4] All tabs leave at once. A leaver waits for no other leaver. It keeps its data for members that are out, since
 * they may come back, and says so by an alarm ([XFER-3]).
 */
function allLeave(world: World): void {
  const leavers = world.live();
  for (const host of leavers) world.leave(host);
  const isGone = ({ state }: Host): boolean => state === 'gone';
  world.run(() => leavers.every(isGone), world.now + bounds.leave);
  const awaits = ({ core, disk }: Host): boolean => {
    const { members = [], alarms = [] } = core?.view() ?? {};
    const saysSo = alarms.some(({ code }) => code === 'leave-waits');
    return saysSo && [...disk.keys()].length > 0 && members.some(({ status }) => status === 'out');
  };
  const late = leavers.filter((host) => !isGone(host) && !awaits(host)).map(({ id }) => shortName(id));
  if (late.length > 0 && !world.broken) world.report('leave', `all leave at once, and ${late} cannot`);
}

/** [VER-8] One put after a read replaces all that liars have left of a key. Before that, each node opens again. */
function cure(world: World, reasons: () => readonly Unsettled[]): void {
  for (const host of world.live()) {
    world.stop(host, 'close');
    world.start(host);
  }
  if (!rest(world, reasons)) return;
  const held = world.live().flatMap((host) => [...(host.core?.held() ?? [])].map(({ key }) => key));
  for (const key of new Set(held)) {
    const [host, other] = world.random.shuffle(world.live());
    if (host === undefined || other === undefined) return;
    let found: string[] | undefined;
    const { n = 0 } = host.core?.view().ring ?? {};
    new ClientSession(world, host).get(key, n, (_, token) => {
      new ClientSession(world, host).put(
        key,
        () => 'cured',
        { token, w: n },
        () => {
          new ClientSession(world, other).get(key, n, ({ siblings }) => {
            found = siblings.map(({ value }) => textOf(value));
          });
        },
      );
    });
    world.run(() => found !== undefined, world.now + bounds.answers);
    if (!found?.length || found.some((text) => text !== 'cured'))
      world.report('VER-8', `after a put of all that was read ${key} is ${found}`);
  }
  rest(world, reasons);
}

/** At the end, reads each key with R = N through two nodes, as an application would. */
function lastReads(
  world: World,
  workloads: readonly Workload[],
  lost: LostChecker,
  finalQuorum: FinalQuorumChecker,
): void {
  for (const key of [...world.log.keys()]) {
    for (const host of world.random.shuffle(world.live()).slice(0, 2)) {
      const where = `a read of N on ${shortName(host.id)}`;
      let answered = false;
      // Each read has its own session, since an older one may ask for data of a destroyed disk.
      const { n = 0 } = host.core?.view().ring ?? {};
      new ClientSession(world, host).get(key, n, ({ siblings, quorum }) => {
        answered = true;
        if (quorum === 'under') finalQuorum.judgeUnder(key, host, where);
        lost.judge(key, siblings, where);
        for (const workload of workloads) if (workload.keys.includes(key)) workload.check?.(key, siblings, where);
      });
      world.run(() => answered, world.now + bounds.answers);
      if (!answered && !world.broken) world.report('L2', `${where} of ${key} has no answer`);
    }
  }
}
