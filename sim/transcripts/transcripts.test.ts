import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { stories as repairs } from './repairs.ts';
import { stories as requests } from './requests.ts';
import { stories as ring } from './ring.ts';
import { transcriptOf } from './stage.ts';
import { stories as visits } from './visits.ts';

const stories = [...requests, ...repairs, ...ring, ...visits];
const golden = join(import.meta.dirname, 'golden');
const files = readdirSync(golden).filter((file) => file !== '.DS_Store');

/** With -u, the tests write the files. Without it, a missing file is a failure. */
const isRewrite = (): boolean => expect.getState().snapshotState.snapshotUpdateState === 'all';

describe('the messages of each story match its transcript', () => {
  for (const story of stories) {
    test(`${story.rules} ${story.title}`, async () => {
      const file = `${story.name}.txt`;
      if (!isRewrite()) expect(files).toContain(file);
      await expect(transcriptOf(story)).toMatchFileSnapshot(join(golden, file));
    });
  }

  test('each transcript has a story', () => {
    expect(files.filter((file) => !stories.some(({ name }) => file === `${name}.txt`))).toEqual([]);
  });

  test('a story always gives the same transcript', () => {
    for (const story of stories.slice(0, 3)) expect(transcriptOf(story)).toBe(transcriptOf(story));
  });
});
