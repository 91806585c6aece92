/** Opens the keeper of `tabring serve --keep` and of Vite. */

import { keeperSettings } from '../settings.ts';
import type { Keeper } from './keeper.ts';

/** Rejects with an error that says what to do. */
export async function openKeeper(
  folder: string,
  environment: Readonly<Record<string, string | undefined>>,
): Promise<Keeper> {
  const settings = keeperSettings(environment);
  // A server without a keeper does not load the store.
  const { Keeper } = await import('./keeper.ts');
  return Keeper.open(folder, settings);
}
