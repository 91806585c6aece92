/**
 * Gives the page its turn: code that waits for this goes on in a task of its own. It
 * uses a message, not a timer, since a hidden page gets its timers only once a second.
 */
export function nextTask(): Promise<void> {
  return new Promise((resolve) => {
    const { port1, port2 } = new MessageChannel();
    port1.onmessage = () => {
      port1.close();
      resolve();
    };
    port2.postMessage(undefined);
  });
}
