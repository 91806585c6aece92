/** The opening of a collection, with its arguments checked. */
import type { StandardSchemaV1 } from '@standard-schema/spec';
import { OverloadedError } from '../api/errors.ts';
import { checkNames, describeValue, optionOf } from '../api/options.ts';
import { limits } from '../core/limits.ts';
import { checkVersions } from '../store/extensions/versions.ts';
import { attachmentsOf } from '../store/internals.ts';
import { checkKey } from '../store/validation.ts';
import type { Collection, CollectionOptions } from './api.ts';
import { LiveCollection } from './collection.ts';
import { collectionLimits } from './limits.ts';
import { checkEnding, checkOverlaps } from './overlaps.ts';
import type { CollectionStore } from './surroundings.ts';

/**
 * Opens the items whose keys begin with `prefix`, as a list that follows all changes and works offline. The key of an item is the prefix
 * and its id. The store may have any codec. Its node holds the prefix from then on, as after `holdPrefix`. Resolves with the items
 * on that node's disk. If that disk fails, it resolves without them after 5 s, with the status `loading`. A device that has no
 * copy of the list first waits for the other nodes within reach: until the status is no longer `loading`, or for 1 s. While a list
 * is later than that, further lists do not wait. A script without a folder waits for the room's items, or rejects with an UnreachableError.
 *
 * Rejects with a TypeError or KeyError for wrong arguments, such as a prefix that needs `allowOverlap`, with a ClosedError if the store is
 * closed, and with an OverloadedError if 64 of its collections are open.
 */
export function openCollection<Schema extends StandardSchemaV1>(
  store: CollectionStore,
  prefix: string,
  options: CollectionOptions<unknown> & { schema: Schema },
): Promise<Collection<StandardSchemaV1.InferOutput<Schema>, StandardSchemaV1.InferInput<Schema>>>;
export function openCollection<T = Record<string, unknown>, Input = T>(
  store: CollectionStore,
  prefix: string,
  options?: CollectionOptions<T>,
): Promise<Collection<T, Input>>;
export async function openCollection(
  store: CollectionStore,
  prefix: string,
  options: CollectionOptions<unknown> = {},
): Promise<unknown> {
  const hasCopy = typeof prefix === 'string' && attachmentsOf(store, 'openCollection').hasCopyOf(prefix);
  const collection = await openLiveCollection(store, prefix, options);
  if (!hasCopy) await firstLoad(store, collection);
  return collection;
}

/** The caller would take an item that has not loaded for a missing one. */
async function firstLoad(store: CollectionStore, collection: LiveCollection<unknown>): Promise<void> {
  const isLoaded = (): boolean => collection.snapshot().status !== 'loading';
  let unsubscribe = (): void => undefined;
  // It needs no timer, which a test's fake clock may never fire.
  const loaded = new Promise<void>((resolve) => {
    unsubscribe = collection.subscribe(() => isLoaded() && resolve());
  });
  const waited = attachmentsOf(store).awaitPeers(isLoaded, collectionLimits.firstLoadMs);
  await Promise.race([loaded, waited]).finally(unsubscribe);
  store.closed.throwIfAborted();
}

/**
 * `openCollection` for the bindings. It waits for no other node, since a component sees the status, and its edits wait for the opening.
 * `isShown`: whether a component shows the list; only then can it overlap another.
 */
export async function openLiveCollection(
  store: CollectionStore,
  prefix: string,
  options: CollectionOptions<unknown>,
  isShown = () => true,
): Promise<LiveCollection<unknown>> {
  const { collections } = attachmentsOf(store, 'openCollection');
  if (typeof prefix !== 'string')
    throw new TypeError(`openCollection: the prefix must be a string, such as 'todo/', not ${describeValue(prefix)}`);
  if (prefix !== '') checkKey(prefix);
  const checked = checkedOptions(options);
  if (!checked.allowOverlap) checkEnding(prefix);
  store.closed.throwIfAborted();
  // Each collection has a prefix watch ([PREFIX-9]), whose refusal would come only after the opening.
  if (collections().size >= limits.prefixWatches)
    throw new OverloadedError(`${limits.prefixWatches} collections of this store are open: close some, or share them`);
  const isExclusive = (): boolean => !checked.allowOverlap && isShown();
  if (isExclusive()) checkOverlaps(prefix, collections());
  return LiveCollection.open(store, prefix, checked, isExclusive);
}

/** The schemas of ArkType are functions. */
const isSchema = (given: unknown): boolean => typeof Object(given)['~standard']?.validate === 'function';

function checkedOptions(options: CollectionOptions<unknown>): CollectionOptions<unknown> {
  if (isSchema(options)) throw new TypeError('openCollection: pass the schema as an option: { schema }');
  checkNames('openCollection: options', options, [
    'schema',
    'onError',
    'migrate',
    'version',
    'minVersion',
    'allowOverlap',
  ]);
  const schema = optionOf(options, 'schema');
  const onError = optionOf(options, 'onError');
  if (schema !== undefined && !isSchema(schema))
    throw new TypeError(
      `openCollection: schema must be a Standard Schema, such as one from Zod, Valibot or ArkType, not ${describeValue(schema)}`,
    );
  const migrate = optionOf(options, 'migrate');
  for (const [name, given] of Object.entries({ onError, migrate }))
    if (given !== undefined && typeof given !== 'function')
      throw new TypeError(`openCollection: ${name} must be a function, not ${describeValue(given)}`);
  const [version = 1, minVersion] = [optionOf(options, 'version'), optionOf(options, 'minVersion')];
  checkVersions('openCollection', version, minVersion === undefined ? version : minVersion);
  const allowOverlap = optionOf(options, 'allowOverlap') ?? false;
  if (typeof allowOverlap !== 'boolean')
    throw new TypeError(`openCollection: allowOverlap must be true or false, not ${describeValue(allowOverlap)}`);
  return { schema, onError, migrate, version, minVersion, allowOverlap };
}
