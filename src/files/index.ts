/**
 * Photos and other files in a room, as chunks and a manifest.
 *
 * @module
 */
// biome-ignore-start lint/performance/noBarrelFile: this is an entry of the package.
export type { FileProgress, FileReference, Files, ListedFile, TransferOptions } from './api.ts';
export { FileError } from './errors.ts';
export { maxFileBytes } from './limits.ts';
export { openFiles } from './open-files.ts';
// biome-ignore-end lint/performance/noBarrelFile: this is an entry of the package.
