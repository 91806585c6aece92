import assert from 'node:assert';
import { setTimeout as sleep } from 'node:timers/promises';
import FakeTimers from '@sinonjs/fake-timers';
import { exportRoom, json, openStore, restoreRoom } from 'tabring/node';
import { search } from 'tabring/testing/search';
import { TabringProvider } from 'tabring/yjs';
import { Doc } from 'yjs';
import { report, right, wrong } from './list.js';

async function until(isSo) {
  for (let waits = 0; !isSo(); waits++) {
    assert(waits < 1200, `never true: ${isSo}`);
    await sleep(50);
  }
}

const clock = FakeTimers.install({ toFake: ['nextTick', 'queueMicrotask', 'setTimeout', 'Date'] });
await search(right);
await assert.rejects(search(wrong), report);
clock.uninstall();

// The server has no keeper, so the two stores link by WebRTC.
const open = () => openStore({ room: 'peers', signaling: process.env.SERVER, codec: json(), iceServers: [] });
const stores = [await open(), await open()];
const [one, other] = stores.map((store) => new TabringProvider(store, 'notes', new Doc()));
await Promise.all([one.whenSynced, other.whenSynced]);
one.awareness.setLocalState({ name: 'Ada' });
one.doc.getText().insert(0, 'tea and rum');
await until(() => `${other.doc.getText()}` === 'tea and rum');
await until(() => other.awareness.getStates().get(one.doc.clientID)?.name === 'Ada');

// A restore uses the internals of Yjs.
const backup = [];
for await (const line of exportRoom(stores[1])) backup.push(line);
other.doc.getText().delete(3, 4);
other.doc.getText().insert(0, 'no ');
await until(() => `${one.doc.getText()}` === 'no tea rum');
assert.deepStrictEqual((await restoreRoom(stores[0], backup)).problems, []);
await until(() => `${other.doc.getText()}` === 'tea and rum');
process.exit();
