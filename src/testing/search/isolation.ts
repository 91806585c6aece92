/** Gives a history the process to itself, and finds out what it has asked of the real world. */

import { createHook } from 'node:async_hooks';
import { MessageChannel } from 'node:worker_threads';
import { realProcess } from './real-process.ts';

const errorEvents = ['uncaughtException', 'unhandledRejection'] as const;

/** By the names of Node's resources. Standard output is no I/O here, so that a test can log. */
const services = {
  'the file system': /^FSREQ/,
  'the network': /^(PIPECONNECT|GETADDRINFO|GETNAMEINFO|TCP|UDP)/,
  'a child process': /^PROCESS/,
};

export interface Traces {
  /** The errors that no code has caught. */
  readonly uncaught: unknown[];
  /** The real services on which work has begun. */
  readonly io: string[];
  readonly hasRealTimer: boolean;
}

/**
 * Runs `body` in a task of its own. It must end within the ticks and microtasks of that task, so all new resources and uncaught errors are
 * its own. Test runners fake timers, and so the task is a message.
 */
export async function isolated(body: () => Promise<void>): Promise<Traces> {
  const { port1, port2 } = new MessageChannel();
  const messages = ['begin', 'end'].map(
    (name) => new Promise<void>((resolve) => port1.on('message', (told) => told === name && resolve())),
  );
  for (const name of ['begin', 'end']) port2.postMessage(name);

  await messages[0];
  const uncaught: unknown[] = [];
  const restore = takeErrors((error) => uncaught.push(error));
  // The list of active resources lacks some, such as the request of `readFile`.
  const begun = new Set<string>();
  const hook = createHook({ init: (_, name) => void begun.add(name), trackPromises: false }).enable();
  const timersBefore = countTimers();
  try {
    await body();
    const io = Object.entries(services).flatMap(([service, pattern]) =>
      [...begun].some((name) => pattern.test(name)) ? service : [],
    );
    return { uncaught, io, hasRealTimer: countTimers() > timersBefore };
  } finally {
    hook.disable();
    // Node.js reports unhandled rejections between the two messages.
    await messages[1];
    restore();
    port1.close();
  }
}

const countTimers = (): number =>
  process.getActiveResourcesInfo().filter((name) => name === 'Timeout' || name === 'Immediate').length;

/** Returns the function that gives the events back to the test runner. */
function takeErrors(take: (error: unknown) => void): () => void {
  const emitter: NodeJS.EventEmitter = realProcess;
  const earlier = errorEvents.map((name) => [name, emitter.rawListeners(name)] as const);
  for (const name of errorEvents) emitter.removeAllListeners(name).on(name, take);
  return () => {
    for (const [name, listeners] of earlier) {
      emitter.off(name, take);
      for (const listener of listeners) emitter.on(name, listener as () => void);
    }
  };
}
