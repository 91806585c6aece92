/** The settings of the ring ([CFG-1]) that have an effect: the names, units and plain words of each, in groups. */
import { msg, str } from '@lit/localize';
import type { RingConfig } from '../../src/index.ts';
import { type Amount, duration, fromUnit, inUnit } from '../words/durations.ts';
import { explained } from '../words/errors.ts';

export type Setting = keyof RingConfig;

export interface Field {
  readonly name: Setting;
  readonly label: string;
  /** The unit of a count; a time has a unit of its own. */
  readonly counts?: string;
  readonly words: string;
}

export interface Fieldset {
  readonly name: 'copies' | 'patience' | 'forgetting';
  readonly title: string;
  readonly fields: readonly Field[];
}

export const groups = (): readonly Fieldset[] => [
  {
    name: 'copies',
    title: msg('Copies'),
    fields: [
      {
        name: 'n',
        label: msg('Copies of a key (N)'),
        counts: msg('tabs'),
        words: msg('Each key is stored on this many tabs.'),
      },
      {
        name: 'r',
        label: msg('A read waits for (R)'),
        counts: msg('answers'),
        words: msg('If a copy is out of date, the read repairs it.'),
      },
      {
        name: 'w',
        label: msg('A save waits for (W)'),
        counts: msg('tabs'),
        words: msg('Copies go to all owners at once. The save is done when this many have stored it.'),
      },
    ],
  },
  {
    name: 'patience',
    title: msg('Timeouts'),
    fields: [
      {
        name: 'suspectAfterMs',
        label: msg('Suspicion'),
        words: msg('A tab that is silent for this long is suspected of being down. Hidden tabs get longer.'),
      },
      {
        name: 'hedgeAfterMs',
        label: msg('Asking another tab'),
        words: msg('If a tab has not answered by then, the request also goes to the next one.'),
      },
      {
        name: 'requestTimeoutMs',
        label: msg('Request timeout'),
        words: msg('After this time, a request returns the answers received so far.'),
      },
    ],
  },
  {
    name: 'forgetting',
    title: msg('Deletions and absent tabs'),
    fields: [
      {
        name: 'reapMemoryMs',
        label: msg('Deletion history'),
        words: msg('Overwrites and deletions are remembered for at least this long.'),
      },
      {
        name: 'outAfterMs',
        label: msg('Replacing absent tabs'),
        words: msg(
          'If no tab has heard from a tab for this long, others store its copies until it is back. 0 means never.',
        ),
      },
      {
        name: 'heirAfterMs',
        label: msg('Taking over closed tabs'),
        words: msg(
          'If a tab stays closed for this long, another tab of its browser hands its data over and removes it. 0 means never.',
        ),
      },
      {
        name: 'probationMs',
        label: msg('Visitors become members'),
        words: msg(
          'A visitor that stays this long becomes a member and stores data. If there are few members, it becomes one at once.',
        ),
      },
      {
        name: 'removeAfterMs',
        label: msg('Removing absent tabs'),
        words: msg('A tab that cannot be reached for this long is removed from the ring. 0 means automatic.'),
      },
    ],
  },
];

export const allFields = (): readonly Field[] => groups().flatMap(({ fields }) => fields);

/** Typed values that are not applied yet. All other settings follow the ring. */
export type Draft = ReadonlyMap<Setting, Amount>;

/** The present value as its field shows it. A count has no unit: its text is the number itself. */
export const shownAs = (field: Field, value: number): Amount =>
  field.counts ? { text: String(value), unit: 'ms' } : inUnit(value);

/** The values of the draft that differ from the present ones. */
export function changeOf(draft: Draft, config: RingConfig): Partial<RingConfig> {
  const change: Partial<RingConfig> = {};
  for (const { name, counts } of allFields()) {
    const typed = draft.get(name);
    if (!typed) continue;
    const value = counts ? exactly(typed.text) : fromUnit(typed);
    if (value !== config[name]) change[name] = value;
  }
  return change;
}

const exactly = (text: string): number => (text.trim() === '' ? Number.NaN : Number(text));

export interface Refusal {
  /** Undefined: the refusal concerns none of the fields. */
  readonly setting: Setting | undefined;
  readonly text: string;
}

/** Turns the store's message for programmers into plain words: the setting, and the values that it takes. */
export function refusalOf(error: unknown): Refusal {
  const message = error instanceof RangeError ? error.message : '';
  const [, name, said, least = '', most = ''] =
    /^configure: (\w+) .*?((\d+) to (?:n, )?(\d+)), not /.exec(message) ?? [];
  const field = allFields().find((field) => field.name === name);
  if (!field) return { setting: undefined, text: explained(error) };
  const text = field.counts
    ? msg(str`Type a whole number from ${least} to ${said?.includes('n') ? `n = ${most}` : most}.`)
    : msg(str`Choose a time from ${duration(Number(least))} to ${duration(Number(most))}.`);
  return { setting: field.name, text };
}
