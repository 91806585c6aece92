/** The settings of a keeper on Node.js are those of all hosts. */
// biome-ignore lint/performance/noBarrelFile: the three files that open a keeper on Node.js stay in one folder.
export { type KeeperSettings, keeperSettings } from '../settings.ts';
