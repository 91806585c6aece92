/** The options by which collections and documents shut out older pages ([COLL-18], [YJS-15]). */
import { describeValue } from '../../api/options.ts';

/** Throws a TypeError that begins with `caller`. */
export function checkVersions(caller: string, version: number, minVersion: number): void {
  for (const [name, given] of Object.entries({ version, minVersion }))
    if (!Number.isSafeInteger(given) || given < 1)
      throw new TypeError(`${caller}: ${name} must be a whole number of at least 1, not ${describeValue(given)}`);
  if (minVersion > version)
    throw new TypeError(
      `${caller}: minVersion ${minVersion} would make this page outdated: pass a version of at least ${minVersion}`,
    );
}
