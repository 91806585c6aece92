import { expect, test } from 'vitest';
import { readArguments } from './arguments.ts';

test.each(['data', 'owner', 'prefix', 'room'])('an empty --%s is refused', (name) => {
  const read = (...args: string[]) => readArguments({ args, options: { [name]: { type: 'string' } } }).values[name];
  expect(() => read(`--${name}`, '')).toThrow(`--${name} is empty`);
  expect(() => read(`--${name}=`)).toThrow(`--${name} is empty`);
  expect([read(), read(`--${name}`, 'a')]).toEqual([undefined, 'a']);
});
