/** Commands work as pasted. Interactive zsh and cmd have no comments: they pass a `#` and its words on as arguments. */
import { expect, test } from 'vitest';
import { filesIn, read } from './declarations.ts';
import { codeFolders } from './walls.mjs';

const pages = [
  'README.md',
  'CONTRIBUTING.md',
  'CHANGELOG.md',
  ...[...codeFolders, 'docs'].flatMap((folder) => filesIn(folder, /\.md$/)),
];
const code = codeFolders.flatMap((folder) => filesIn(folder, /(?<!\.test)\.(tsx?|m?js|html|svelte)$/));

/** The lines of shell blocks that have a comment. */
const commentsInBlocks = (text: string): string[] =>
  [...text.matchAll(/^ *```(?:sh|bash|zsh|shell|console)\n(.*?)^ *```/gms)]
    .flatMap(([, block = '']) => block.split('\n'))
    .filter((line) => /(^|\s)#/.test(line));

const commentedCommands = (text: string): string[] => text.match(/\b(?:npm|npx|pnpm|yarn|tabring) [^`\n]* # .*/g) ?? [];

const foundIn = (files: string[], find: (text: string) => string[]): string[] =>
  files.flatMap((file) => find(read(file)).map((line) => `${file}: ${line}`));

test('no shell block has a comment', () => {
  const sample = "# Title\n```sh\n# first\nls # all\nopen 'a/#/r/b'\n```\n```ini\n# file\n```";
  expect(commentsInBlocks(sample)).toEqual(['# first', 'ls # all']);
  expect(foundIn(pages, commentsInBlocks)).toEqual([]);
});

test('no command that is printed or named has a comment', () => {
  expect(commentedCommands("log('npm test   # all');\nlog('tabring keep a/#/r/b');")).toHaveLength(1);
  expect(foundIn([...pages, ...code], commentedCommands)).toEqual([]);
});
