/**
 * Frees memory after a crowd of clients has left ([SIG-5]). V8 collects garbage when the program allocates, and a quiet
 * server does not allocate. V8 also returns memory in steps, one for each collection. A collection takes some 20 ms, so
 * there is none while many clients come and go.
 */
import type { EventEmitter } from 'node:events';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';

const tickMs = 2000;
/** This many ended connections are a crowd. */
const crowdMin = 1000;
/** The crowd has left if at most this many connections ended in a tick. */
const quietMax = 50;
const collections = 4;

/** Returns a function that stops it. */
export function collectGarbageWhenIdle(server: EventEmitter, collect: () => void = collector()): () => void {
  let ended = 0;
  let endedAtLastTick = 0;
  let collectionsDue = 0;
  server.on('connection', (socket: EventEmitter) => socket.once('close', () => ended++));
  const timer = setInterval(() => {
    const isQuiet = ended - endedAtLastTick <= quietMax;
    if (isQuiet && ended >= crowdMin) {
      collectionsDue = collections;
      ended = 0;
    }
    endedAtLastTick = ended;
    if (!isQuiet || collectionsDue === 0) return;
    collectionsDue -= 1;
    collect();
  }, tickMs);
  timer.unref();
  return () => clearInterval(timer);
}

/** V8's own function, which programs see only with this flag. */
function collector(): () => void {
  setFlagsFromString('--expose-gc');
  return runInNewContext('gc');
}
