/** A page with a list and no interface, in the room of its invitation. It exposes the package, its options and the list. */
import * as library from '../../../src/index.ts';
import { allowOwnScripts } from '../../../web/shell/trusted-types.ts';

declare global {
  var invitedPage: {
    readonly library: typeof library;
    readonly options: library.StoreOptions<Uint8Array>;
    readonly list: library.Collection<{ title: string }>;
  };
}

allowOwnScripts();

const options = library.pageInvitation('list', {
  sealed: location.search !== '?ordinary',
  secretInAddress: location.search !== '?hidden',
});
void library.openStore({ ...options, ...(location.search === '?kept' && { keep: 'auto' }) }).then(async (store) => {
  const list = await library.openCollection<{ title: string }>(store, 'item/');
  Object.assign(globalThis, { invitedPage: { library, options, list }, tabring: store });
});
