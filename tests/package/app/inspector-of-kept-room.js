import { openCollection, openStore } from 'tabring';
import { openFiles } from 'tabring/files';
import { mountInspector } from 'tabring/inspector';

document.documentElement.lang = 'en';
document.body.innerHTML = '<main><h1>A kept room</h1></main>';

const store = await openStore({ room: 'kept', secret: location.hash.slice(1), keep: true, join: 'now' });
const files = openFiles(store);
globalThis.inspectedTodos = await openCollection(store, 'todo/');
globalThis.mount = () => void mountInspector(store);
if (!sessionStorage.getItem('mountsLate')) {
  await store.keep();
  globalThis.mount();
}

globalThis.addTodoWithPhoto = async () => {
  const canvas = new OffscreenCanvas(64, 64);
  canvas
    .getContext('2d')
    .putImageData(new ImageData(crypto.getRandomValues(new Uint8ClampedArray(4 * 64 * 64)), 64), 0, 0);
  const photo = await files.put(new File([await canvas.convertToBlob()], 'cup.png', { type: 'image/png' }));
  await globalThis.inspectedTodos.set('1', { title: 'tea', photo });
};
globalThis.tabring = store;
