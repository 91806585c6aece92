/** Exponential backoff, for every delay that doubles. */

/** In any unit of time. */
interface Bounds {
  readonly least: number;
  /** Without it, the delay grows without end. */
  readonly most?: number;
}

/** The delay after this number of retries: `least` after none, twice as long after each one, and never longer than `most`. */
export const backoff = ({ least, most = Number.POSITIVE_INFINITY }: Bounds, retries: number): number =>
  // After 1,024 retries the factor would be infinite, and a `least` of 0 would give NaN.
  Math.min(most, least * Math.min(2 ** retries, Number.MAX_VALUE));
