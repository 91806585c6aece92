import type { VideoMode } from '@playwright/test';
import { expect, test, vi } from 'vitest';
import { Videos } from './videos.ts';

test.each<[VideoMode, number, boolean, number]>([
  ['off', 0, true, 0],
  ['on', 0, false, 1],
  ['retain-on-failure', 0, false, 0],
  ['retain-on-failure', 0, true, 1],
  ['on-first-retry', 0, true, 0],
  ['on-first-retry', 1, false, 1],
  ['on-all-retries', 2, false, 1],
  ['retain-on-first-failure', 1, true, 0],
  ['retain-on-failure-and-retries', 1, false, 1],
])('video %s, retry %i, failed: %s, attaches %i', async (mode, retry, hasFailed, count) => {
  const info = { retry, attachments: [], outputPath: (name = '') => `results/${name}` };
  const video = { saveAs: vi.fn(), delete: vi.fn() };
  const videos = new Videos(mode, Object(info));
  videos.follow(Object({ on: (_: string, opened: (page: object) => void) => opened({ video: () => video }) }));
  await videos.attach(hasFailed);
  expect(info.attachments).toHaveLength(count);
  expect(video.saveAs).toHaveBeenCalledTimes(count);
});
