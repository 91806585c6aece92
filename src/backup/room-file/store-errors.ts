/** A store may come from another copy of the package, with other classes: the inspector has its own. So errors are known by their codes. */
import type { ClosedError, DecodeError, SiblingsTooLargeError } from '../../api/errors.ts';

const hasCode = (error: unknown, code: (ClosedError | DecodeError | SiblingsTooLargeError)['code']): boolean =>
  error instanceof Error && 'code' in error && error.code === code;

export const isClosedError = (error: unknown): error is ClosedError => hasCode(error, 'closed');

/** The key's values are too large to read, or do not decrypt. The error has their context. */
export const isHalfReadError = (error: unknown): error is DecodeError | SiblingsTooLargeError =>
  hasCode(error, 'siblings-too-large') || hasCode(error, 'decode');
