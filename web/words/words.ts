/** Numbers, times and lists in words. Intl formats everything that depends on the locale. */
import { msg, str } from '@lit/localize';
import { clipped } from './graphemes.ts';
import { forLanguage, forVisitor } from './language.ts';

const number = forVisitor((tag) => new Intl.NumberFormat(tag));
const oneDigit = forVisitor(
  (tag) => new Intl.NumberFormat(tag, { minimumFractionDigits: 1, maximumFractionDigits: 1 }),
);
const upToOneDigit = forVisitor((tag) => new Intl.NumberFormat(tag, { maximumFractionDigits: 1 }));
const list = forLanguage((tag) => new Intl.ListFormat(tag, { type: 'conjunction' }));
const money = forVisitor((tag) => new Intl.NumberFormat(tag, { style: 'currency', currency: 'EUR' }));
const percent = forVisitor((tag) => new Intl.NumberFormat(tag, { style: 'percent', maximumFractionDigits: 1 }));
const clock = { hour: '2-digit', minute: '2-digit', second: '2-digit', hourCycle: 'h23' } as const;
const seconds = forVisitor((tag) => new Intl.DateTimeFormat(tag, clock));
const thousandths = forVisitor((tag) => new Intl.DateTimeFormat(tag, { ...clock, fractionalSecondDigits: 3 }));
const calendar = forVisitor((tag) => new Intl.DateTimeFormat(tag, { dateStyle: 'medium', timeStyle: 'short' }));
const relative = forLanguage((tag) => new Intl.RelativeTimeFormat(tag));
const plurals = forLanguage((tag) => new Intl.PluralRules(tag));

/** The noun for one, and for any other number. */
const nouns = {
  alarm: () => [msg('alarm'), msg('alarms')],
  answer: () => [msg('answer'), msg('answers')],
  change: () => [msg('change'), msg('changes')],
  copy: () => [msg('copy'), msg('copies')],
  event: () => [msg('event'), msg('events')],
  item: () => [msg('item'), msg('items')],
  'kept node': () => [msg('kept node'), msg('kept nodes')],
  key: () => [msg('key'), msg('keys')],
  node: () => [msg('node'), msg('nodes')],
  'other tab': () => [msg('other tab'), msg('other tabs')],
  partition: () => [msg('partition'), msg('partitions')],
  tab: () => [msg('tab'), msg('tabs')],
  version: () => [msg('version'), msg('versions')],
  visitor: () => [msg('visitor'), msg('visitors')],
  write: () => [msg('write'), msg('writes')],
} as const;

export type Noun = keyof typeof nouns;

/** "1 copy", "3 copies" */
export function count(amount: number, noun: Noun): string {
  const [one, other] = nouns[noun]();
  return `${number().format(amount)} ${plurals().select(amount) === 'one' ? one : other}`;
}

/** "Otter, Lynx, and Fox"; of more than three, "Otter, Lynx, and 4 others". */
export function listed(names: readonly string[], most = 3): string {
  if (names.length <= most) return list().format(names);
  return list().format([...names.slice(0, most - 1), msg(str`${names.length - most + 1} others`)]);
}

/** An amount in cents. */
export const price = (minor: number): string => money().format(minor / 100);

const sizes = ['B', 'kB', 'MB', 'GB', 'TB'] as const;

/** "70 B", "73.7 kB", "1.4 MB" */
export function bytes(amount: number): string {
  const thousands = Math.floor(Math.log10(Math.max(1, amount)) / 3);
  const at = Math.min(thousands, sizes.length - 1);
  return `${upToOneDigit().format(amount / 1000 ** at)} ${sizes[at]}`;
}

export const share = (part: number): string => percent().format(part);

export function ago(ms: number): string {
  if (ms < 10_000) return msg(str`${oneDigit().format(ms / 1000)} s ago`);
  if (ms < 90_000) return msg(str`${number().format(Math.round(ms / 1000))} s ago`);
  if (ms < 5_400_000) return msg(str`${number().format(Math.round(ms / 60_000))} min ago`);
  return msg(str`${number().format(Math.round(ms / 3_600_000))} h ago`);
}

/** "3 minutes ago", "2 days ago": a text that changes at most once a minute. */
export function roughlyAgo(ms: number): string {
  const minutes = Math.floor(ms / 60_000);
  const hours = Math.floor(minutes / 60);
  if (minutes < 1) return msg('less than a minute ago');
  if (hours < 1) return relative().format(-minutes, 'minute');
  return hours < 48 ? relative().format(-hours, 'hour') : relative().format(-Math.floor(hours / 24), 'day');
}

/** For a moment in milliseconds since 1970. */
export const dateAndTime = (moment: number): string => calendar().format(moment);

export const milliseconds = (ms: number): string =>
  `${ms < 10 ? oneDigit().format(ms) : number().format(Math.round(ms))} ms`;

/** "14:03:22" for a moment in milliseconds since 1970; "14:03:22.417" with milliseconds. */
export const timeOfDay = (moment: number, withMilliseconds = false): string =>
  (withMilliseconds ? thousandths : seconds)().format(moment);

/** The beginning of a text that is too long to read, with an ellipsis. */
export function shortened(text: string, most = 60): string {
  const head = clipped(text, most);
  return head === text ? text : `${head}…`;
}
