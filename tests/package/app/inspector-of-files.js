import 'tabring/elements';
import { openStore } from 'tabring';
import { openFiles, openTransfers } from 'tabring/files';
import { mountInspector } from 'tabring/inspector';
import { TabringProvider } from 'tabring/yjs';
import { Doc } from 'yjs';

const store = await openStore({ room: 'files' });
const doc = new Doc();
const provider = new TabringProvider(store, 'recipes/tea', doc);
const badge = Object.assign(document.createElement('tabring-badge'), { store, transfers: openTransfers(store) });
document.body.append(badge);
mountInspector(store);

globalThis.fill = async () => {
  doc.getText().insert(0, 'tea '.repeat(100_000));
  await provider.flush();
  await openFiles(store).put(new File([new Uint8Array(600_000)], 'receipt.jpg'));
};
globalThis.tabring = store;
