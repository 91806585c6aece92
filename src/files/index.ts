/**
 * Photos and other files in a room, as chunks and a manifest.
 *
 * @module
 */
// biome-ignore-start lint/performance/noBarrelFile: this is an entry of the package.

export { maxFileBytes } from '../store/extensions/file-record.ts';
export type {
  FileCopy,
  FileProgress,
  FileReference,
  Files,
  FileTransfer,
  FreeOptions,
  ListedFile,
  PutOptions,
  TransferOptions,
  Transfers,
} from './api.ts';
export { FileError } from './errors.ts';
export { locateFile } from './locate.ts';
export { openFiles, openTransfers } from './open-files.ts';
export { findUnusedFiles, freeUnusedFiles } from './unused.ts';
// biome-ignore-end lint/performance/noBarrelFile: this is an entry of the package.
