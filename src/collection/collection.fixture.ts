/** Collections on the rings of `store.fixture.ts`. They close with their stores. */
import type { Store } from '../api/api.ts';
import { until, within } from '../store/store.fixture.ts';
import type { Collection, CollectionOptions } from './api.ts';
import { openCollection } from './open-collection.ts';

export interface Todo {
  title: string;
  done: boolean;
  likes: number;
  tags?: string[];
}

export const tea: Todo = { title: 'tea', done: false, likes: 0 };

export const isLive = ({ snapshot }: Pick<Collection<unknown>, 'snapshot'>): boolean => snapshot().status === 'live';

/** Resolves when the collection is live. */
export async function todosOf(
  store: Pick<Store<unknown>, 'bytes' | 'closed'>,
  options?: CollectionOptions<Todo>,
  prefix = 'todo/',
): Promise<Collection<Todo>> {
  const todos = await within(openCollection<Todo>(store, prefix, options));
  await until(() => isLive(todos));
  return todos;
}

export const jsonBytes = (value: unknown): Uint8Array => new TextEncoder().encode(JSON.stringify(value));
