/** The figures as tables. */
import { markdown, percent } from '../../experiments/paper/table.ts';
import type { Measured } from './measure.ts';
import { type DayFigures, figuresOf, healingOf, partsOf } from './summary.ts';
import { second } from './visits.ts';

/** One row for each day. */
export function daysTable(measured: Measured): string {
  const rows = partsOf(measured).map((looks, index) => {
    const figures = figuresOf(looks);
    return [`${index + 1}`, figures.awake.toFixed(1), ...columns.map(({ of }) => of(figures))];
  });
  return markdown(['day', 'tabs awake', ...columns.map(({ name }) => name)], rows);
}

const share = (value: number, digits: number): string => (Number.isFinite(value) ? percent(value, digits) : '–');
const count = (value: number, digits = 0): string => (Number.isFinite(value) ? value.toFixed(digits) : '–');
const inSeconds = (ms: number): string =>
  Number.isNaN(ms) ? '–' : Number.isFinite(ms) ? `${Math.round(ms / second)} s` : 'more than 1 h';

const columns: readonly { readonly name: string; readonly of: (figures: DayFigures) => string }[] = [
  { name: 'reads that find the newest value', of: ({ found }) => share(found, 2) },
  { name: 'reads that miss what an open tab has', of: ({ overlooked }) => share(overlooked, 2) },
  { name: 'reads of what is across a cut', of: ({ severed }) => share(severed, 2) },
  { name: 'reads of what only closed tabs have', of: ({ confined }) => share(confined, 2) },
  { name: 'keys on no open tab', of: ({ away }) => share(away, 2) },
  { name: 'keys with fewer than 3 copies', of: ({ thin }) => share(thin, 1) },
  { name: 'receipts with two durable copies', of: ({ durable }) => share(durable, 1) },
  { name: 'bytes moved for each byte needed', of: ({ moved }) => count(moved, 2) },
  { name: 'hints at night', of: ({ hints }) => count(hints) },
  { name: 'events in the history', of: ({ history }) => count(history) },
  { name: 'members that are out', of: ({ out }) => count(out) },
  { name: 'writers of a key: p50, p99', of: ({ writers }) => `${count(writers.p50)}, ${count(writers.p99)}` },
  { name: 'deleted keys', of: ({ deleted }) => count(deleted) },
  { name: 'disk of a tab, KB', of: ({ diskBytes }) => count(diskBytes / 1000) },
  { name: 'nodes dialled', of: ({ dialled }) => count(dialled) },
];

/** The main figures, with one column for each run. The table of days has the others. */
export function figuresTable(all: readonly Measured[]): string {
  const row = (name: string, of: (measured: Measured) => string): string[] => [
    name,
    ...all.map((measured) => of(measured)),
  ];
  const whole = new Map(all.map((measured) => [measured, figuresOf(measured.looks)]));
  const figure = (name: string): string[] => {
    const column = columns.find((each) => each.name === name);
    return row(name, (measured) => {
      const figures = whole.get(measured);
      return column && figures ? column.of(figures) : '–';
    });
  };
  const healing = (hadHeir: boolean) => (measured: Measured) => inSeconds(healingOf(measured, hadHeir).p90);
  return markdown(
    ['', ...all.map(nameOf)],
    [
      row('violations', ({ violations }) => `${violations.length}`),
      row('acknowledged writes lost', ({ lost }) => `${lost}`),
      figure('reads that find the newest value'),
      figure('reads that miss what an open tab has'),
      figure('keys on no open tab'),
      figure('keys with fewer than 3 copies'),
      row('3 copies again, with an heir: p90', healing(true)),
      row('3 copies again, without one: p90', healing(false)),
      figure('receipts with two durable copies'),
      figure('bytes moved for each byte needed'),
      row('short visits that became members', ({ short }) => `${short.members} of ${short.tabs}`),
      figure('hints at night'),
      figure('events in the history'),
      figure('writers of a key: p50, p99'),
      row(
        'disk of a tab, first and last day',
        ends(({ diskBytes }) => `${count(diskBytes / 1000)} KB`),
      ),
      row(
        'opening p99, first and last day',
        ends(({ openingMs }) => `${count(openingMs)} ms`),
      ),
    ],
  );
}

const ends =
  (of: (figures: DayFigures) => string) =>
  (measured: Measured): string => {
    const days = partsOf(measured);
    return [days[0], days.at(-1)].map((looks) => of(figuresOf(looks ?? []))).join(', ');
  };

const nameOf = ({ seed, days, without, slower }: Measured): string =>
  [
    `seed ${seed}, ${days} ${days === 1 ? 'day' : 'days'}`,
    ...(without.length > 0 ? [`without ${without.join(', ')}`] : []),
    ...(slower > 1 ? [`all ${slower} times as slow`] : []),
  ].join(', ');
