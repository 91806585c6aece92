/** A store may come from another copy of the package, with other classes: the inspector has its own. So errors are known by their codes. */
import type { ClosedError, SiblingsTooLargeError } from '../api/errors.ts';

const hasCode = (error: unknown, code: (ClosedError | SiblingsTooLargeError)['code']): boolean =>
  error instanceof Error && 'code' in error && error.code === code;

export const isClosedError = (error: unknown): error is ClosedError => hasCode(error, 'closed');

export const isSiblingsTooLargeError = (error: unknown): error is SiblingsTooLargeError =>
  hasCode(error, 'siblings-too-large');
