/** Finds a record that is far above a limit of the store, before anything copies, hashes or searches all of it. */
import { encodedWithin, json } from '../../api/codec.ts';
import { limits } from '../../core/limits.ts';
import { checkKey, valueBounds } from '../../store/validation.ts';
import { isRecord } from './record.ts';

/** No value takes so many characters as text or in base64. */
const textMax = 2 * limits.valueBytes;

/** The error of the limit, or undefined. `length`: the characters of the record. */
export function excessOf(record: unknown, length: number): unknown {
  if (length <= textMax || !isRecord(record) || typeof record.key !== 'string') return undefined;
  try {
    checkKey(record.key);
    for (const entry of Array.isArray(record.siblings) ? record.siblings : [record]) {
      const { value, text, base64 } = Object(entry);
      if ([text, base64].some((each) => typeof each === 'string' && each.length > textMax))
        return valueBounds.tooLarge();
      if (value !== undefined) encodedWithin(json(), value, valueBounds);
    }
    return undefined;
  } catch (error) {
    return error;
  }
}
