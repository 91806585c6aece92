import { openCollection, openPresence, openStore, openUserName } from 'tabring';
import { mountInspector } from 'tabring/inspector';
import * as v from 'valibot';

const schema = v.object({ title: v.string(), tags: v.array(v.string()), stock: v.optional(v.number()) });
const store = await openStore({ room: 'tasks', secret: location.hash.slice(1) });
mountInspector(store);
globalThis.inspectedTasks = await openCollection(store, 'task/', { schema });
globalThis.user = openUserName();
globalThis.people = openPresence(store);
globalThis.people.set({});
globalThis.tabring = store;
