import { describe, expect, test } from 'vitest';
import { FixtureStore } from '../fixtures/fixture-store.ts';
import { allFields, changeOf, type Draft, refusalOf, shownAs } from './settings-fields.ts';

const { config } = new FixtureStore({ members: [{ status: 'up' }] }).view().ring;

describe('the settings', () => {
  test('are all that the store can change, each once, except one without an effect', () => {
    const { version: _, ...settings } = config;
    expect(
      allFields()
        .map(({ name }) => name)
        .toSorted(),
    ).toEqual(Object.keys(settings).toSorted());
  });

  test('change nothing if typed as they are shown', () => {
    const draft: Draft = new Map(allFields().map((field) => [field.name, shownAs(field, config[field.name])]));
    expect(changeOf(draft, config)).toEqual({});
  });

  test('change only if they differ, times in milliseconds; the store refuses texts that are not numbers', () => {
    const draft: Draft = new Map([
      ['n', { text: '4', unit: 'ms' }],
      ['w', { text: '2', unit: 'ms' }],
      ['r', { text: '', unit: 'ms' }],
      ['reapMemoryMs', { text: '1.5', unit: 'h' }],
    ]);
    expect(changeOf(draft, config)).toEqual({ n: 4, r: Number.NaN, reapMemoryMs: 5_400_000 });
  });

  test.each([
    ['n must be a whole number from 1 to 16, not 20', 'n', 'Type a whole number from 1 to 16.'],
    ['w must be a whole number from 1 to n, 3, not NaN', 'w', 'Type a whole number from 1 to n = 3.'],
    [
      'reapMemoryMs must be a number of ms from 1000 to 90000, not 5',
      'reapMemoryMs',
      'Choose a time from 1 s to 1.5 min.',
    ],
    [
      'outAfterMs must be a number of ms from 0 for never, or 1000 to 60000, not 1',
      'outAfterMs',
      'Choose a time from 1 s to 1 min.',
    ],
  ])('a refusal, "%s", stands beside %s, with the values that it takes', (refusal, setting, text) => {
    expect(refusalOf(new RangeError(`configure: ${refusal}`))).toEqual({ setting, text });
  });

  test('a refusal that concerns none of them is shown whole', () => {
    for (const error of [new RangeError('configure: else must be 1'), new Error('configure: n is closed')])
      expect(refusalOf(error)).toEqual({ setting: undefined, text: expect.stringContaining('Configure: ') });
  });
});
