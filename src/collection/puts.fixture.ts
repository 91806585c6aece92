/** Lets a test see, delay or fail the puts of edits. */
import { vi } from 'vitest';
import { attachmentsOf } from '../store/internals.ts';
import type { Editor, EditPut } from '../store/requests/writes.ts';

/** Sees each put that the store's collections make of edits from now on. It returns those that the node gets in its place. */
export function spyOnPuts(store: object) {
  const put = vi.fn((made: EditPut): EditPut[] => [made]);
  const writes = attachmentsOf(store).writes();
  const [begin, editors] = [writes.begin.bind(writes), new Set<Editor>()];
  writes.begin = (key, kind, editor) => {
    if (editor && !editors.has(editor)) {
      const putsOf = editor.putsOf.bind(editor);
      editor.putsOf = (...due) => putsOf(...due).flatMap((made) => put(made));
      editors.add(editor);
    }
    return begin(key, kind, editor);
  };
  return put;
}

/** For `spyOnPuts`: the put never reaches the node, and fails after `ms`. */
export const failWith =
  (error: Error, ms = 0) =>
  (put: EditPut): EditPut[] => {
    setTimeout(put.failed, ms, error);
    return [];
  };
