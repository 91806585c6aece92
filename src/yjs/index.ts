/**
 * A provider for Yjs: it stores a document in a room, and brings its edits and cursors to the other tabs. It needs the packages `yjs`
 * and `y-protocols`.
 *
 * @module
 */
import './provide-tools.ts';

// biome-ignore lint/performance/noBarrelFile: this is an entry of the package.
export { deleteDocument } from './delete-document.ts';
export {
  type ProviderEvents,
  type ProviderOptions,
  type ProviderStatus,
  TabringProvider,
} from './provider.ts';
export type { RestoreConflict } from './restores/open-conflicts.ts';
