/** The page and german.ts have the same texts. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { TemplateLike } from '@lit/localize';
import { parseAst } from 'vite';
import { expect, test } from 'vitest';
import { lessons } from '../sim/lessons/lessons.ts';
import * as api from '../src/index.ts';
import { animals } from './animals.ts';
import { fixtures } from './fixtures/fixtures.ts';
import { errors, german } from './german.ts';
import { lessonsGerman } from './learn/lessons-german.ts';
import { storyWords } from './learn/story.ts';

/** The text, with `${0}` for its first value. */
const written = (strings: readonly string[]): string => strings.reduce((all, part, at) => `${all}\${${at - 1}}${part}`);
const sourceOf = (text: TemplateLike): string => (typeof text === 'string' ? text : written(text.strings));

const filesIn = (folder: string): string[] =>
  readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((file) => file.endsWith('.ts') && !file.endsWith('.test.ts'))
    .map((file) => join(folder, file));

interface SyntaxNode {
  readonly type?: string;
  readonly callee?: { readonly name?: string };
  readonly arguments?: readonly SyntaxNode[];
  readonly value?: unknown;
  readonly quasi?: { readonly quasis: readonly { readonly value: { readonly cooked: string } }[] };
}

/** The texts in calls of `msg` and of a lesson's `step`. Texts that are chosen at run time are listed below. */
function textsIn(node: SyntaxNode): string[] {
  const below = Object.values(node).flatMap((child) =>
    typeof child === 'object' && child !== null ? textsIn(child) : [],
  );
  const [first, options] = node.arguments ?? [];
  const isText = node.callee?.name === 'step' || (node.callee?.name === 'msg' && options === undefined);
  if (!isText) return below;
  if (typeof first?.value === 'string') return [first.value, ...below];
  const strings = first?.quasi?.quasis.map(({ value }) => value.cooked);
  return strings ? [written(strings), ...below] : below;
}

const textsOf = (file: string): string[] => textsIn(parseAst(readFileSync(file, 'utf8'), { lang: 'ts' }));
const inCode = [...filesIn('web'), ...filesIn('sim/lessons')].flatMap(textsOf);
const translations = [...german, ...lessonsGerman];
const inData = [
  ...lessons.flatMap(({ title, about, question }) => [title, about, question.text]),
  ...lessons.flatMap(({ question }) => [question.wrong, question.missing, question.right]),
  ...Object.values(fixtures).map(({ title }) => title),
  ...animals,
  ...storyWords,
];

test('each text of the page has one German text, and there are no others', () => {
  const texts = new Set([...inCode, ...inData]);
  expect(texts.size).toBeGreaterThan(500);
  expect(translations.map(([english]) => sourceOf(english)).toSorted()).toEqual([...texts].toSorted());
});

test('no text outside of the lessons waits for them to be loaded', () => {
  const outside = new Set(
    filesIn('web')
      .filter((file) => !file.startsWith(join('web', 'learn')))
      .flatMap(textsOf),
  );
  expect(lessonsGerman.map(([english]) => sourceOf(english)).filter((text) => outside.has(text))).toEqual([]);
});

test('a German text has the values of the English one', () => {
  const values = (text: TemplateLike) => (typeof text === 'string' ? [] : [...text.values].toSorted());
  for (const [english, translated] of translations)
    expect(values(translated), sourceOf(english)).toEqual(values(english));
});

test('german.ts has a text for each error of the store, and one for all others', () => {
  const names = Object.keys(api).filter((name) => name.endsWith('Error') && name !== 'ContextError');
  expect(Object.keys(errors).toSorted()).toEqual(['Error', ...names].toSorted());
});
