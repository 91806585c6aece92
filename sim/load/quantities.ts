/**
 * The quantity that an item must have, from the edits and what their editors had seen, whatever the maps say. An
 * addition counts unless a removal, or a typed number, had seen it. Subtractions take only units that a subtraction had seen, of
 * their own life or a lower one (src/reconcile/quantity.ts). Invariant: the certain range is within the possible one.
 * If all edits were answered, both are one number.
 */
import type { Edit } from './carts.ts';

/** The effect of an edit at the time when it was made. */
interface Effect {
  readonly edit: Edit;
  readonly added: number;
  readonly typed: number;
  readonly life: number;
  /** For the earlier effects that it has replaced or reduced, how many units it has left them. */
  readonly leaves: ReadonlyMap<Effect, number>;
}

/** `excused`: writes that a destroyed disk may have taken. */
export function quantityBounds(
  edits: readonly Edit[],
  excused: ReadonlySet<number>,
): { readonly least: number; readonly most: number } {
  const effects = effectsOf(edits);
  const answered = effects.filter(({ edit: { write } }) => write.status === 'ok' && !excused.has(write.index));
  // A write contains what its editor had read, so that is certain, too.
  const certain = new Set(answered.flatMap(({ edit: { write, seen } }) => [write.index, ...seen]));
  const isCertain = ({ edit }: Effect): boolean => certain.has(edit.write.index);
  const possible = effects.filter((effect) => effect.edit.write.status !== 'failed' || isCertain(effect));
  const sure = possible.filter(isCertain);
  return { least: tally(sure, possible).quantity, most: tally(possible, sure).quantity };
}

/** In the order of the edits: each has seen only earlier ones. */
function effectsOf(edits: readonly Edit[]): Effect[] {
  const effects: Effect[] = [];
  for (const edit of edits) {
    const { kind, quantity } = edit;
    const earlier = effects.filter((each) => edit.seen.has(each.edit.write.index));
    const { quantity: present, settles } = tally(earlier, earlier);
    const left = present + quantity;
    const replacesAll = kind !== 'add' || present === 0 || left <= 0;
    const standing = earlier.filter((each) => unitsLeft(each, earlier) !== 0);
    effects.push({
      edit,
      added: kind === 'add' && left > 0 ? quantity : 0,
      typed: kind === 'set' ? quantity : 0,
      life: replacesAll ? edit.tagsSeen + 1 : Math.max(...standing.map(({ life }) => life)),
      leaves: new Map(replacesAll ? earlier.map((each) => [each, 0]) : quantity < 0 ? settles : []),
    });
  }
  return effects;
}

const unitsLeft = (effect: Effect, others: readonly Effect[]): number =>
  others.some(({ leaves }) => leaves.get(effect) === 0)
    ? 0
    : Math.min(effect.added + effect.typed, ...others.flatMap(({ leaves }) => leaves.get(effect) ?? []));

/**
 * The quantity if the effects of `gains` raise it and those of `losses` lower it. `settles`: what the next subtraction leaves of the effects
 * of overdrawn lives.
 */
function tally(gains: readonly Effect[], losses: readonly Effect[]) {
  const subtractions = losses.filter(({ added }) => added < 0);
  const partsOf = (effects: readonly Effect[], others: readonly Effect[]) =>
    effects
      .map((effect) => ({
        effect,
        life: effect.life,
        units: unitsLeft(effect, others),
        isSafe: effect.added >= 0 && !subtractions.some(({ edit }) => edit.seen.has(effect.edit.write.index)),
      }))
      .filter(({ units }) => units !== 0);
  const parts = [...partsOf(gains, losses).filter(({ units }) => units > 0), ...partsOf(subtractions, gains)];
  const typed = parts.filter(({ effect }) => effect.typed > 0);
  const pressed = parts.filter(({ effect }) => effect.typed === 0);
  const typedSafe = Math.max(0, ...typed.filter(({ isSafe }) => isSafe).map(({ units }) => units));
  const typedLife = Math.min(...partsOf(losses, gains).flatMap(({ effect, life }) => (effect.typed > 0 ? life : [])));
  const exposed = [
    ...pressed.filter(({ isSafe }) => !isSafe),
    { life: typedLife, units: Math.max(0, ...typed.map(({ units }) => units)) - typedSafe },
  ];
  let left = 0;
  let overdrawn = 0;
  for (const life of [...new Set(exposed.map(({ life }) => life))].sort((one, other) => one - other)) {
    left += sum(exposed.filter((part) => part.life === life));
    if (left < 0) [left, overdrawn] = [0, life];
  }
  const settles = [
    ...pressed.filter(({ isSafe, life }) => !isSafe && life <= overdrawn).map(({ effect }) => [effect, 0] as const),
    ...(typedLife <= overdrawn ? typed.map(({ effect }) => [effect, typedSafe] as const) : []),
  ];
  return { quantity: typedSafe + sum(pressed.filter(({ isSafe }) => isSafe)) + left, settles };
}

const sum = (parts: readonly { units: number }[]): number => parts.reduce((total, { units }) => total + units, 0);
