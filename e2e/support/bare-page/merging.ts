/** A list under one key, which the page merges itself. With `?bug`, the merge keeps only the first sibling. */
import { json, openStore, pageInvitation } from '../../../src/index.ts';
import { allowOwnScripts } from '../../../web/shell/trusted-types.ts';

allowOwnScripts();

const merge = (siblings: readonly string[][]): string[] =>
  location.search === '?bug' ? (siblings[0] ?? []) : [...new Set(siblings.flat())];
const itemOf = (textContent: string) => Object.assign(document.createElement('li'), { textContent });

void openStore({ ...pageInvitation('list'), codec: json<string[]>() }).then(async (store) => {
  const input = document.querySelector('input');
  input?.addEventListener('change', () => {
    const { value } = input;
    void store.update('list', (siblings) => [...merge(siblings), value]);
  });
  Object.assign(globalThis, { tabring: store });
  for await (const { values } of store.watch('list'))
    document.querySelector('ul')?.replaceChildren(...merge(values).toSorted().map(itemOf));
});
