import { expect, test } from 'vitest';
import { json } from '../api/codec.ts';
import { DecodeError } from '../api/errors.ts';
import { decodeReading } from './decoded-reading.ts';

test("beside a value that does not decrypt, the error has the other values as the component's codec reads them", () => {
  const values = [json().encode('tea')];
  const error = new DecodeError('it cannot be decrypted', 'context', values);
  const reading = decodeReading('cart', { state: 'failed', values, error }, json());
  expect(reading).toMatchObject({ values: ['tea'], error: { code: 'decode', context: 'context', values: ['tea'] } });
});
