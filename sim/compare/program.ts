/** The programs of the comparison: a room, what happens to it, and short sequences of calls. A seed draws all of it. */
import { SeededRandom } from '../world/random.ts';

/** By the kind of subject, the calls on it. A name that stands twice is drawn twice as often. */
export const callNames = {
  key: ['get', 'put', 'update', 'update', 'delete', 'delete', 'replace', 'watch', 'watchPrefix'],
  batch: ['getMany', 'putMany', 'keys', 'copy', 'export', 'import'],
  item: ['set', 'set', 'patch', 'typing', 'typing', 'unset', 'increment', 'add', 'remove', 'seed', 'delete', 'delete'],
  file: ['put', 'get', 'get', 'cancelledGet', 'delete', 'list'],
  text: ['insert', 'insert', 'erase', 'flush', 'insertAndClose', 'deleteDocument'],
} as const;

export type Kind = keyof typeof callNames;
export type CallName<K extends Kind = Kind> = (typeof callNames)[K][number];

/** Ada's device meets the faults. Ben's has made the room and its content. */
export type User = 'Ada' | 'Ben';

export interface Call {
  readonly name: CallName;
  readonly by: User;
  /** The pause before the call, in ms. */
  readonly gapMs: number;
  readonly isAwaited: boolean;
}

/** Calls on one subject, which no other sequence touches. */
export interface Sequence {
  /** Its place in the program as drawn. */
  readonly id: number;
  readonly kind: Kind;
  readonly exists: boolean;
  /** Whether Ada's node owns the key, if the ring leaves a choice. */
  readonly isOwned: boolean;
  readonly atMs: number;
  readonly calls: readonly Call[];
}

const incidentNames = [
  ...['own stall', 'own stall', 'own stall', 'one peer stalls', 'all peers stall'],
  ...['cut', 'offline', 'reload', 'reload', 'restart', 'arrival'],
] as const;

export interface Incident {
  readonly name: (typeof incidentNames)[number];
  readonly atMs: number;
  readonly forMs: number;
}

export const conditionNames = [
  'keeper',
  'sealed',
  'hidden peers',
  'slow line',
  'loading',
  'busy page',
  'import',
] as const;
export type Condition = (typeof conditionNames)[number];

export interface Program {
  readonly seed: number;
  readonly devices: number;
  readonly conditions: readonly Condition[];
  readonly incidents: readonly Incident[];
  readonly sequences: readonly Sequence[];
}

const chances: Readonly<Record<Condition, number>> = {
  keeper: 0.5,
  sealed: 0.15,
  'hidden peers': 0.4,
  'slow line': 0.15,
  loading: 0.4,
  'busy page': 0.07,
  import: 0.04,
};

/** Ben only writes keys, so that Ada has something to miss. */
const keyWrites = ['update', 'update', 'replace', 'put', 'delete'] as const;

/** These decide whether an item exists, and so whether later edits find one. */
const wholeItemCalls = ['set', 'set', 'delete', 'delete', 'seed'] as const;

const several = <T>(length: number, draw: (at: number) => T): T[] => Array.from({ length }, (_, at) => draw(at));

class Dice extends SeededRandom {
  oneOf<T>(choices: readonly T[]): T {
    return choices[this.int(0, choices.length - 1)] as T;
  }

  /** Short times are as likely as long ones. */
  between(leastMs: number, mostMs: number): number {
    return Math.round(leastMs * (mostMs / leastMs) ** this.fraction());
  }

  gapBefore(at: number): number {
    return at === 0 || this.chance(0.2) ? 0 : this.between(100, 1000);
  }
}

function drawIncident(dice: Dice, at: number): Incident {
  const name = dice.oneOf(incidentNames);
  if (name === 'reload' || name === 'arrival') return { name, atMs: dice.int(200, 2500), forMs: 0 };
  const forMs =
    name === 'cut' || name === 'offline' ? dice.between(2000, 12_000) : dice.int(300, dice.oneOf([3000, 6000]));
  return { name, atMs: at === 0 ? 0 : dice.int(200, 2500), forMs };
}

/** Most calls come shortly after a fault has begun, or shortly before it ends. */
function drawSequence(dice: Dice, id: number, incidents: readonly Incident[]): Sequence {
  const kind = dice.oneOf<Kind>([
    'key',
    'key',
    'key',
    'key',
    'key',
    'batch',
    'batch',
    'item',
    'item',
    'item',
    'file',
    'text',
  ]);
  const [isShared, isAwaited] = [dice.chance(0.6), dice.chance(0.4)];
  const calls = several(dice.oneOf(isShared ? [2, 2, 2, 3, 4] : [1, 1, 2, 3, 4]), (at): Call => {
    const by = isShared && dice.chance(at === 0 ? 0.85 : 0.15) ? 'Ben' : 'Ada';
    const names = kind === 'batch' && dice.chance(0.3) ? callNames.key : callNames[kind];
    const name = dice.oneOf(by === 'Ben' && (kind === 'key' || kind === 'batch') ? keyWrites : names);
    return { name, by, gapMs: dice.gapBefore(at), isAwaited };
  });
  const incident = dice.pick(incidents);
  const lengthMs = calls.reduce((sum, { gapMs }) => sum + gapMs, 0);
  const atMs =
    incident && dice.chance(0.6)
      ? Math.max(50, incident.atMs + incident.forMs - lengthMs - dice.between(100, 800))
      : dice.between(50, 1500);
  return { id, kind, exists: dice.chance(0.85), isOwned: dice.chance(0.5), atMs, calls };
}

/** Ada edits an item as soon as her page is open, before the item has arrived. */
function drawEarlySequence(dice: Dice, id: number): Sequence {
  const isAwaited = dice.chance(0.1);
  const length = dice.oneOf([2, 3, 3, 3, 4]);
  const calls = several(length, (at): Call => {
    const names = at < length - 1 && dice.chance(0.7) ? wholeItemCalls : callNames.item;
    return { name: dice.oneOf(names), by: dice.chance(0.05) ? 'Ben' : 'Ada', gapMs: dice.gapBefore(at), isAwaited };
  });
  return { id, kind: 'item', exists: dice.chance(0.9), isOwned: true, atMs: dice.between(20, 400), calls };
}

type Plot = Omit<Program, 'seed'>;

const except = (conditions: readonly Condition[], ...dropped: Condition[]): Condition[] =>
  conditions.filter((condition) => !dropped.includes(condition));

/** Ada's device is new. Many sequences would delay each other until its list has loaded. */
function drawFirstVisit(dice: Dice, drawn: readonly Condition[]): Plot {
  // On a quick line, a list has loaded before the second call.
  const isSlow = dice.chance(0.75) || drawn.includes('slow line');
  const conditions = [
    ...except(drawn, 'busy page', 'import', 'slow line'),
    ...(isSlow ? (['slow line'] as const) : []),
  ];
  const incidents = several(dice.oneOf([0, 0, 1, 2]), (at) => drawIncident(dice, at));
  const sequences = several(6, (id) => drawEarlySequence(dice, id));
  return { devices: dice.oneOf([2, 2, 2, 3]), conditions, incidents, sequences };
}

/** Work in the background shows on a device that has to catch up. */
function drawBackgroundWork(dice: Dice, conditions: readonly Condition[]): Plot {
  const sequences = several(8, (id) => drawSequence(dice, id, []));
  return { devices: 2, conditions, incidents: [{ name: 'arrival', atMs: 1000, forMs: 0 }], sequences };
}

/** One stall, among enough devices for a quorum without the stalled one. A second fault would hide much of its effect. */
function drawStall(dice: Dice, drawn: readonly Condition[]): Plot {
  const name = dice.oneOf(['own stall', 'own stall', 'own stall', 'all peers stall'] as const);
  const incidents = [{ name, atMs: 0, forMs: dice.int(300, dice.oneOf([2500, 2500, 6000])) }];
  const conditions = dice.chance(0.6) ? except(drawn, 'keeper', 'slow line') : drawn;
  const sequences = several(32, (id) => drawSequence(dice, id, incidents));
  return { devices: dice.oneOf([3, 3, 5]), conditions, incidents, sequences };
}

function drawAnyFaults(dice: Dice, conditions: readonly Condition[]): Plot {
  const incidents = several(dice.oneOf([0, 1, 1, 2, 2]), (at) => drawIncident(dice, at));
  const sequences = several(24, (id) => drawSequence(dice, id, incidents));
  return { devices: dice.oneOf([2, 2, 3, 3, 5]), conditions, incidents, sequences };
}

export function drawProgram(seed: number): Program {
  const dice = new Dice(seed);
  const conditions = conditionNames.filter((name) => dice.chance(chances[name]));
  if (conditions.includes('loading')) return { seed, ...drawFirstVisit(dice, conditions) };
  if (conditions.includes('busy page') || conditions.includes('import'))
    return { seed, ...drawBackgroundWork(dice, conditions) };
  return { seed, ...(dice.chance(0.5) ? drawStall : drawAnyFaults)(dice, conditions) };
}
