/** The option `keep` with its default. A keeper can read neither the names nor the values of a room that hides its names. */
import type { StoreOptions } from '../../api/api.ts';
import { partsOf } from '../secret/sealed-secret.ts';

type KeepWish = StoreOptions<unknown>['keep'];

interface Options {
  readonly keep?: KeepWish;
  readonly secret?: string | undefined;
  readonly readOnly?: boolean | undefined;
}

export function keepWishOf({ keep, secret, readOnly }: Options): KeepWish {
  if (readOnly) return false;
  return keep ?? (partsOf(secret)?.hidesNames ? 'auto' : undefined);
}
