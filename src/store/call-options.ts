/** The options that each method of a store obeys. A method refuses all others. */
import { checkFlag, checkNames, isObject, optionOf } from '../api/options.ts';
import type { WatchPrefixOptions } from '../api/prefix-changes.ts';
import type { Context, KeysOptions } from '../api/request-options.ts';
import { checkQuorums, checkSignal } from './validation.ts';

/** The options as given: one that was left out is undefined. */
export type Given<O> = { readonly [K in keyof O]: O[K] | undefined };

/** The options of all methods. */
export type CallOptions = KeysOptions &
  WatchPrefixOptions & { r?: number; w?: number; context?: Context; values?: boolean };

const optionsOf = {
  get: ['r', 'signal'],
  getMany: ['r', 'signal'],
  getCopy: ['r', 'signal'],
  put: ['context', 'w', 'signal'],
  putMany: ['w', 'signal'],
  putCopy: ['w', 'signal'],
  update: ['r', 'w', 'signal'],
  delete: ['context', 'r', 'w', 'signal'],
  keys: ['prefix', 'deleted', 'signal'],
  watch: ['signal'],
  watchPrefix: ['known', 'hold', 'within', 'signal'],
  inspect: ['values', 'signal'],
  trace: ['signal'],
} satisfies Record<string, (keyof CallOptions)[]>;

export type Method = keyof typeof optionsOf;

const allNames = [...new Set(Object.values(optionsOf).flat())];

/** A wrapper may pass all options on to each method. One that is undefined asks for nothing. */
const idleIn = (options: CallOptions, own: readonly string[]): string[] =>
  allNames.filter((name) => name in Object(options) && !own.includes(name) && optionOf(options, name) === undefined);

/** The result of a get or a put may be passed as options, for its context. These are its other fields. */
const ofResults = ['values', 'dots', 'found', 'replicas', 'quorum', 'acks', 'hinted', 'durable', 'kept'];

const isResult = (options: unknown): boolean =>
  isObject(options) && 'context' in options && ['met', 'under'].includes(Reflect.get(options, 'quorum'));

/** Checks the options of one call, and reads each once. `n` gives the ring's N. */
export function givenOptions(method: Method, options: CallOptions, n: () => number): Given<CallOptions> {
  const names: readonly (keyof CallOptions)[] = optionsOf[method];
  const takesResult = names.includes('context') && isResult(options);
  checkNames(`${method}: options`, options, [...names, ...(takesResult ? ofResults : []), ...idleIn(options, names)]);
  const read: Record<string, unknown> = Object.create(null);
  for (const name of names) read[name] = optionOf(options, name);
  const { signal, r, w, context, values, prefix, deleted, known, hold, within } = read as Given<CallOptions>;
  checkSignal(signal);
  checkFlag(method, 'values', values);
  checkFlag(method, 'deleted', deleted);
  if (r !== undefined || w !== undefined) checkQuorums('', { n: n(), r: r ?? 1, w: w ?? 1 });
  if (r !== undefined && context !== undefined)
    throw new TypeError(`${method}: r has no effect together with a context, so leave r out`);
  return { signal, r, w, context, values, prefix, deleted, known, hold, within };
}
