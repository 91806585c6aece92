/** Stores a schema's defaults at every depth, so that all tabs see the same default also if it is a time or random. */
import { checkedCopyOf } from '../../api/codec.ts';
import { InvalidItemError } from '../errors.ts';
import { type Fields, fieldOf, isRecord } from '../json.ts';
import { isSameOutput } from './same-output.ts';
import { type Checking, readsAs, validOutputOf } from './schema.ts';

type Path = readonly string[];

/** A value that the schema's output has, and its input lacks. */
interface Gap {
  readonly path: Path;
  readonly value: unknown;
}

/**
 * The fields with their defaults, and the schema's output. A default that the schema would read as something else, as after a
 * transform, is not stored. Throws an InvalidItemError if the output is invalid, or would differ from tab to tab.
 *
 * `settled`: the output that fields which the edit does not write had before. If it is still the same, their defaults are constant.
 */
export function* withDefaults(
  id: string,
  fields: Fields,
  settled: Fields,
): Checking<{ fields: Fields; item: unknown }> {
  const startedAt = Date.now();
  const item = yield* validOutputOf(fields);
  if (isSameOutput(fields, item)) return { fields, item };
  const gaps = gapsIn(fields, item, []).filter(({ path, value }) => !isSameOutput(memberAt(settled, path), value));
  const whole = gaps.reduce((filled, { path, value }) => withMember(filled, path, inputsFor(value)[0]), fields);
  const times = gaps.filter(({ value }) => value instanceof Date && startedAt <= +value && +value <= Date.now());
  if (yield* readsAs(whole, item)) return { fields: whole, item };

  let filled = fields;
  for (const gap of gaps) filled = yield* withGapFilled(filled, gap);
  for (const candidate of [filled, fields]) {
    // Two checks within one millisecond would not show that the present time changes.
    const hasTimes = times.every(({ path }) => memberAt(candidate, path) !== undefined);
    if (hasTimes && (yield* readsAs(candidate, item))) return { fields: candidate, item };
  }
  const message = 'the schema gives a different value each time, which cannot be stored; pass the value with the edit';
  const { path = [] } = gaps.find((gap) => memberAt(filled, gap.path) === undefined) ?? {};
  throw new InvalidItemError(id, [{ message, path }], fields);
}

function* withGapFilled(fields: Fields, { path, value }: Gap): Checking<Fields> {
  for (const input of inputsFor(value)) {
    const filled = withMember(fields, path, input);
    const checked = yield filled;
    if (!checked.error && isSameOutput(memberAt(checked.item, path), value)) return filled;
  }
  return fields;
}

function gapsIn(input: unknown, output: unknown, path: Path): Gap[] {
  if (input === undefined) return output === undefined ? [] : [{ path, value: output }];
  const areArrays = Array.isArray(input) && Array.isArray(output) && input.length === output.length;
  if (!areArrays && !(isRecord(input) && isRecord(output))) return [];
  return Object.entries(Object(output)).flatMap(([name, value]) =>
    gapsIn(memberAt(input, [name]), value, [...path, name]),
  );
}

/** The JSON values from which a schema may make this output. */
function inputsFor(output: unknown): unknown[] {
  if (output instanceof Date) return [output.toJSON(), output.getTime()];
  try {
    return [checkedCopyOf(output)];
  } catch {
    return [];
  }
}

const memberAt = (value: unknown, path: Path): unknown =>
  path.reduce((outer, name) => fieldOf(Object(outer), name), value);

function withMember<T>(outer: T, [name = '', ...rest]: Path, value: unknown): T {
  if (value === undefined) return outer;
  const member = rest.length === 0 ? value : withMember(memberAt(outer, [name]), rest, value);
  return Array.isArray(outer) ? (outer.toSpliced(Number(name), 1, member) as T) : { ...outer, [name]: member };
}
