/**
 * The language of the page: the visitor's choice, else one that the browser prefers, else English. The code has the English texts,
 * within `msg()`; others are loaded when they are needed, or after the page. Invariant: `<html>` names the language that is shown.
 */
import { configureLocalization, msg } from '@lit/localize';
import { mirrored } from './pseudo-locale.ts';

export type Language = 'en' | 'de';

/** Each language by its own name. */
export const languages: Readonly<Record<Language, string>> = { en: 'English', de: 'Deutsch' };

const entry = 'tabring-language';

const { getLocale, setLocale } = configureLocalization({
  sourceLocale: 'en',
  targetLocales: ['de', 'mirrored'],
  loadLocale: async (locale) => {
    if (locale === 'de') return import('../locales/de.ts');
    const english = await import('../locales/en.ts');
    return { templates: mirrored(english.templates) };
  },
});

/**
 * Translates a text that is data, such as the title of a lesson: `msg()` accepts only literals. The text must be listed
 * in scripts/localize/data-texts.ts.
 */
export const translate: (english: string) => string = msg;

const isLanguage = (text: string | null): text is Language => text !== null && Object.hasOwn(languages, text);

/** The languages that the browser prefers, the most preferred first. */
const wished = (): readonly string[] => navigator.languages;

export const shownLanguage = (): Language => (getLocale() === 'de' ? 'de' : 'en');

/**
 * `mirrored`: altered English from right to left, which shows texts that do not follow the language. If the texts of a language
 * cannot be loaded, because the server is away, the page stays as it is.
 */
export async function showLanguage(language: Language | 'mirrored'): Promise<void> {
  await setLocale(language).catch(() => undefined);
  const { documentElement } = document;
  documentElement.lang = shownLanguage();
  documentElement.dir = getLocale() === 'mirrored' ? 'rtl' : 'ltr';
}

/** Shows the language, and keeps the choice for the next visit if the browser allows it. */
export function chooseLanguage(language: Language): void {
  try {
    localStorage.setItem(entry, language);
  } catch {
    // Storage is forbidden here: the choice lasts for this visit.
  }
  void showLanguage(language);
}

export function wantedLanguage(): Language {
  return storedLanguage() ?? wished().map(languageOf).find(isLanguage) ?? 'en';
}

function storedLanguage(): Language | undefined {
  try {
    const stored = localStorage.getItem(entry);
    return isLanguage(stored) ? stored : undefined;
  } catch {
    return undefined;
  }
}

/** `de` of `de-AT`. */
const languageOf = (tag: string): string => tag.split('-')[0] ?? '';

/** Makes one Intl object for each language: making one takes longer than using it. */
function onceFor<T>(language: () => string, make: (tag: string) => T): () => T {
  const made = new Map<string, T>();
  return () => {
    const tag = language();
    const format = made.get(tag) ?? make(tag);
    made.set(tag, format);
    return format;
  };
}

/** For formats with words, such as lists and plurals: they have the language of the page. */
export const forLanguage = <T>(make: (tag: string) => T): (() => T) => onceFor(shownLanguage, make);

/**
 * For numbers, money and times: they have the format of the visitor's region, because Germany and Switzerland write numbers
 * differently. A visitor whose language the page does not have still gets the numbers of that language.
 */
export const forVisitor = <T>(make: (tag: string) => T): (() => T) => onceFor(visitorTag, make);

function visitorTag(): string {
  const shown = shownLanguage();
  const [home = shown, ...others] = wished();
  if (!isLanguage(languageOf(home))) return home;
  return [home, ...others].find((tag) => languageOf(tag) === shown) ?? shown;
}
