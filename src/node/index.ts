/**
 * Opens stores in Node.js, for scripts, servers and bots. Besides its own `openStore`, this entry has all that `tabring` has.
 *
 * @module
 */
export * from '../index.ts';
export { openStore } from './script/open-store.ts';
export type { NodeStoreOptions, RoomAddress, ScriptStore } from './script/options.ts';
