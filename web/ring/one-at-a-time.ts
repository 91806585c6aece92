/**
 * For a button that reads a key and then writes it: ignores calls until the last one has ended. Two of them would read the
 * same versions, and their writes would be siblings.
 */
export function oneAtATime<Args extends unknown[]>(act: (...args: Args) => Promise<void>): (...args: Args) => void {
  let isActing = false;
  return (...args) => {
    if (isActing) return;
    isActing = true;
    void act(...args).finally(() => {
      isActing = false;
    });
  };
}
