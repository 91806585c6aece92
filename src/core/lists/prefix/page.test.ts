import { expect, test } from 'vitest';
import { seenOf } from '../../dynamo/version/seen.ts';
import { limits } from '../../limits.ts';
import type { KeyedState } from '../../messages/prefix-messages.ts';
import type { Feed } from './feed.ts';
import { Page } from './page.ts';

const stateAt = (counter: number) => {
  const dot = ['a', counter] as const;
  return { seen: seenOf([dot], 0), live: [{ dot, size: 3, time: 0 }] };
};

test('[PREFIX-4] a page names the version that has replaced one while its value was read', () => {
  let state = stateAt(1);
  const read: Feed['read'] = (_key, _versions, then) => {
    state = stateAt(2);
    then([]);
  };
  const page = new Page({ state: () => state, read } as unknown as Feed, limits, {
    shortBytes: limits.answerBytes,
    omits: () => false,
  });
  page.addShort('todo/a');
  const pages: (readonly KeyedState[])[] = [];
  page.read((states) => pages.push(states));
  expect(pages).toEqual([[{ key: 'todo/a', ...stateAt(2) }]]);
});
