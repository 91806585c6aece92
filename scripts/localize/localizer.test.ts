/** The files in web/locales fit the page. If one of these tests fails, run `npm run localize`. */
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { templates as german } from '../../web/locales/de.ts';
import { templates as english } from '../../web/locales/en.ts';
import { dataTextsModule } from './data-texts.ts';
import { buildModules, localesFolder, openLocalizer, untranslated } from './localizer.ts';

const built = mkdtempSync(join(tmpdir(), 'tabring-locales-'));
afterAll(() => rmSync(built, { recursive: true }));

const localizer = openLocalizer(built);
const read = (folder: string, file: string): string => readFileSync(join(folder, file), 'utf8');

test('the list of texts that are data is up to date', () => {
  expect(read(localesFolder, 'data-texts.ts')).toBe(dataTextsModule());
});

test('each text of the page has a translation', () => {
  expect(localizer.extractSourceMessages().messages.length).toBeGreaterThan(500);
  expect(untranslated(localizer)).toEqual([]);
});

test('each translation belongs to a text of the page', () => {
  const used = new Set(localizer.extractSourceMessages().messages.map(({ name }) => name));
  const translated = [...localizer.readTranslationsSync().translations.values()].flat();
  expect(translated.filter(({ name }) => !used.has(name))).toEqual([]);
});

test('the modules that the page loads are built from the current XLIFF files', async () => {
  await buildModules(localizer);
  expect(readdirSync(built).toSorted()).toEqual(['de.ts', 'en.ts']);
  for (const file of readdirSync(built)) expect(read(localesFolder, file), file).toBe(read(built, file));
});

// The tools escape &, < and > even in texts that are no HTML, where the page would show the entity.
test('no plain text has an HTML entity', () => {
  const texts = [...Object.values(english), ...Object.values(german)];
  const plain = texts.flatMap((text) => (typeof text === 'string' ? text : 'strTag' in text ? text.strings : []));
  expect(plain.filter((text) => /&(amp|lt|gt);/.test(text))).toEqual([]);
});
