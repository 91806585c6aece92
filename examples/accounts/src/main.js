import 'tabring/elements';
import { openCollection, openStore, openSync } from 'tabring';
import { currentAccount, logIn, logOut, onOtherUser, post } from './session.js';
import { find, onSubmit, showAccount, showItems } from './view.js';

navigator.serviceWorker?.register('/offline.js').catch(console.warn);

let store;

/** Closing the store first saves the last edits on this device. */
async function leave() {
  find('main').hidden = true;
  await store?.close().catch(console.warn);
  location.replace('/');
}

async function openList(user, { owner, room, secret }) {
  const options = { room, secret, signaling: `/sync/?user=${encodeURIComponent(user)}`, keep: true };
  store = await openStore(options);
  const texts = { roomDeleted: 'This list was deleted on the server. Copy what you need. Its owner can start over.' };
  Object.assign(find('tabring-badge'), { store, options, texts });
  openSync(store).subscribe(({ refusal }) => {
    find('#renew').hidden = refusal !== 'deleted' || owner !== user;
  });
  onSubmit('#renew', () => post('renew', { secret }).then(leave));
  const list = await openCollection(store, 'list/');
  list.subscribe(({ items }) => showItems(items, list.delete));
  onSubmit('#add', ({ title }) => void list.set(list.newId(), { title }));
  globalThis.tabring = store; // for the browser's console, and for the tests
}

const account = await currentAccount();
onOtherUser(account?.user, leave);

if (account) {
  const wanted = new URLSearchParams(location.search).get('list');
  const list = account.lists.find(({ owner }) => owner === wanted) ?? account.lists[0];
  showAccount(account, list);
  onSubmit('#share', ({ guest }) => post('share', { guest }).then(() => `${guest} can now open your list.`));
  find('#logout').onclick = () => {
    logOut();
    void leave();
  };
  await openList(account.user, list);
} else {
  find('#login').hidden = false;
  onSubmit('#login', (fields) => logIn(fields).then(() => location.reload()));
}
