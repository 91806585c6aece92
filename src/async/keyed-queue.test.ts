import { expect, test } from 'vitest';
import { KeyedQueue } from './keyed-queue.ts';

test('tasks of one key run one at a time and in order, even after a failure', async () => {
  const queue = new KeyedQueue();
  const log: string[] = [];
  const task = (name: string) => async (): Promise<void> => {
    log.push(`${name} begins`);
    await Promise.resolve();
    log.push(`${name} ends`);
    if (name === 'a') throw new Error('a failed');
  };
  const runs = [queue.run('k', task('a')), queue.run('k', task('b'))];
  expect((await Promise.allSettled(runs)).map(({ status }) => status)).toEqual(['rejected', 'fulfilled']);
  expect(log).toEqual(['a begins', 'a ends', 'b begins', 'b ends']);
});

test('tasks of different keys run at once', async () => {
  const queue = new KeyedQueue();
  const log: string[] = [];
  await Promise.all(
    ['a', 'b'].map((key) =>
      queue.run(key, async () => {
        log.push(key);
        await Promise.resolve();
        log.push(key);
      }),
    ),
  );
  expect(log).toEqual(['a', 'b', 'a', 'b']);
});

test('a task that is aborted while it waits never begins, and holds up no other', async () => {
  const queue = new KeyedQueue();
  const begun: string[] = [];
  let finish: () => void = () => undefined;
  const hangs = () =>
    new Promise<void>((resolve) => {
      finish = resolve;
    });
  const task = (name: string) => async () => void begun.push(name);
  const stop = new AbortController();
  const { signal } = stop;
  const first = queue.run('k', hangs);
  const aborted = Promise.allSettled([
    queue.run('k', task('second'), { signal }),
    queue.run('k', task('third'), { signal }),
  ]);
  stop.abort('enough');
  expect(await aborted).toEqual(Array.from({ length: 2 }, () => ({ status: 'rejected', reason: 'enough' })));
  const last = queue.run('k', task('last'));
  finish();
  await Promise.all([first, last]);
  await expect(queue.run('k', task('late'), { signal })).rejects.toBe('enough');
  expect(begun).toEqual(['last']);
});
