/** `require` gives another copy of Yjs than `import`. */
import { createRequire } from 'node:module';
import { expect, test, vi } from 'vitest';
import type * as Yjs from 'yjs';
import { ring, until, within } from '../store/store.fixture.ts';
import { editorOf, longText } from './provider.fixture.ts';

function docOfOtherCopy() {
  const logged = vi.spyOn(console, 'error').mockImplementation(() => undefined);
  const other: typeof Yjs = createRequire(import.meta.url)('yjs');
  return { doc: new other.Doc(), logged };
}

const cure = expect.objectContaining({ message: expect.stringMatching(/second copy of Yjs.*await import\('yjs'\)/) });

test('a reader is told once of the cause and the cure, by an event and on the console', async () => {
  const { a } = await ring(1);
  const ada = await editorOf(a);
  await ada.type('tea');
  const { doc, logged } = docOfOtherCopy();
  const job = await editorOf(a, {}, doc);
  await ada.type(' and rum');
  expect(job.errors).toEqual([cure]);
  expect(logged).toHaveBeenCalledWith(cure);
});

test('a seed is misread too', async () => {
  const { a } = await ring(1);
  const job = await editorOf(a, {}, docOfOtherCopy().doc, { seed: (doc) => doc.getText().insert(0, 'Hi') });
  expect(job.errors).toEqual([cure]);
});

test('a program that only writes keeps working, and its compactions lose no text', async () => {
  const { a } = await ring(1);
  const job = await editorOf(a, {}, docOfOtherCopy().doc);
  const line = longText(1500);
  for (let at = 0; at < 12; at++) {
    job.text.insert(job.text.length, line);
    await within(job.provider.flush());
  }
  job.text.delete(0, 3000);
  await vi.advanceTimersByTimeAsync(10_000);
  expect(job.errors).toEqual([]);
  expect((await editorOf(a)).read() === line.repeat(10)).toBe(true);
});

test("such a program does not free others' text that its document misreads", async () => {
  const { a } = await ring(1);
  const [job, ada] = [await editorOf(a, {}, docOfOtherCopy().doc), await editorOf(a)];
  await job.type('log');
  await until(() => ada.read() === 'log');
  ada.text.insert(3, longText(3000));
  await within(ada.provider.destroy());
  await job.type('a', 0);
  await vi.advanceTimersByTimeAsync(10_000);
  expect((await editorOf(a)).read() === `alog${longText(3000)}`).toBe(true);
});
