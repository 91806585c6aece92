/** The promise, or the result of `late` if it takes longer than `ms`. The promise's own work goes on. */
export function withTimeout<T>(ms: number, promise: Promise<T>, late: () => T): Promise<T> {
  let timer: ReturnType<typeof setTimeout> | undefined;
  const over = new Promise<void>((resolve) => {
    timer = setTimeout(resolve, ms);
  });
  return Promise.race([promise, over.then(late)]).finally(() => clearTimeout(timer));
}
