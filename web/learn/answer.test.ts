import { expect, test } from 'vitest';
import { judge } from './answer.ts';

const hints = { wrong: 'It is closed.', missing: 'One more is away.', right: 'They are next.' };
const verdictOn = (...picked: string[]) => judge(new Set(picked), ['Dog', 'Elk'], hints);

test('an answer is right if it names what the ring says, in any order', () => {
  expect(verdictOn('Elk', 'Dog')).toEqual({ isRight: true, text: 'Yes: Dog and Elk. They are next.' });
});

test.each([
  [[], 'Choose first, then check.'],
  [['Dog', 'Cat'], 'Not Cat. It is closed.'],
  [['Dog', 'Elk', 'Ant'], 'Not Ant. It is closed.'],
  [['Dog'], 'Right so far, but there is more. One more is away.'],
])('%j is wrong, and the hint does not name what is missing', (picked, text) => {
  expect(verdictOn(...picked)).toEqual({ isRight: false, text });
});
