import { openCollection, openStore } from 'tabring';
import { mountInspector } from 'tabring/inspector';

// For the worker of the store's clock.
globalThis.trustedTypes?.createPolicy('default', { createScriptURL: (address) => address });
globalThis.violations = [];
addEventListener('securitypolicyviolation', (event) => globalThis.violations.push(event.violatedDirective));

// Without a codec, values are bytes.
const store = await openStore({ room: location.hash.slice(1) });
globalThis.inspectedTodos = await openCollection(store, 'todo/');
globalThis.unmount = mountInspector(store, { roomFaults: location.search === '?faults' });
globalThis.tabring = store;
