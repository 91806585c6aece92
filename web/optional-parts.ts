/**
 * The parts of the page that few visits need. They have one entry, because each further entry splits the first script into more
 * files, which compress worse.
 */
import './replay/replay.ts';

// biome-ignore-start lint/performance/noBarrelFile: this is an entry of the build.
export { newTeachersRoom, openClassroom } from './classroom/teacher.ts';
export { openHelpers } from './helpers/helpers.ts';
// biome-ignore-end lint/performance/noBarrelFile: this is an entry of the build.
