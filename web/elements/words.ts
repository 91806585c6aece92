/** The texts of an element in its language. */
import type { ElementTexts } from './api.ts';
import { english, type TextName } from './english.ts';
import { german } from './german.ts';

/** By the `kind` of an OtherFileError. */
export const otherFiles: Readonly<Record<string, TextName>> = {
  archive: 'backupPacked',
  'rich-text': 'backupRichText',
  encoding: 'backupEncoding',
  page: 'backupPage',
  database: 'backupDatabase',
  table: 'backupTable',
  json: 'backupOtherJson',
};

export class Words {
  readonly #own: ElementTexts;
  readonly #builtIn: Record<TextName, string>;
  readonly #locale: string | undefined;

  /** `language`: the value of a `lang` attribute. */
  constructor(language: string, own?: ElementTexts) {
    const [main] = /^[a-z]{2,3}(?![a-z])/.exec(language.toLowerCase()) ?? [];
    // A page's own text for a device that runs out of space also serves for a full one.
    // A page's own text for a file that is no backup serves for each kind of file.
    const { deviceFull, noBackup } = own ?? {};
    const forFiles = noBackup ? Object.fromEntries(Object.values(otherFiles).map((name) => [name, noBackup])) : {};
    this.#own = { ...(deviceFull && { noSpace: deviceFull }), ...forFiles, ...own };
    this.#builtIn = main === 'de' ? german : english;
    // The user's region decides the order of day and month.
    this.#locale = globalThis.navigator?.languages?.find((tag) => tag.split('-')[0] === main) ?? main;
  }

  readonly say = (name: TextName, values: Readonly<Record<string, string>> = {}): string =>
    (this.#own[name] ?? this.#builtIn[name]).replace(/\{(\w+)\}/g, (whole, value: string) => values[value] ?? whole);

  readonly number = (count: number): string => count.toLocaleString(this.#locale);

  readonly bytes = (count: number): string => {
    const [unit, size] = count < 1e6 ? ['kilobyte', Math.ceil(count / 1e3)] : ['megabyte', count / 1e6];
    return size.toLocaleString(this.#locale, { style: 'unit', unit, maximumFractionDigits: 1 });
  };

  day(moment: number): string {
    return new Date(moment).toLocaleDateString(this.#locale, { dateStyle: 'full' });
  }

  dayAndTime(moment: number, timeStyle: 'short' | 'medium' = 'short'): string {
    return new Date(moment).toLocaleString(this.#locale, { dateStyle: 'medium', timeStyle });
  }

  timeOrDay(moment: number): string {
    const isToday = new Date(moment).toDateString() === new Date().toDateString();
    return new Date(moment).toLocaleString(this.#locale, isToday ? { timeStyle: 'short' } : { dateStyle: 'short' });
  }

  /** The errors that users meet in ordinary use have a text. Any other one has its own message. */
  explain(error: unknown): string {
    const { code, reason, message } = Object(error);
    if (code === 'invitation') return this.say(reason === 'no-link' ? 'noInvitation' : 'damagedInvitation');
    if (code === 'keep' && reason === 'unreachable') return this.say('needsServer');
    if (code === 'storage' && reason === 'full') return this.say('notSaved');
    return String(message ?? error);
  }
}

/** The nearest `lang`, also beyond shadow roots. */
export function languageOf(element: Element): string {
  const root = element.getRootNode();
  return element.closest('[lang]')?.getAttribute('lang') ?? (root instanceof ShadowRoot ? languageOf(root.host) : '');
}
