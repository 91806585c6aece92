/** Loads the optional peers of the search. No other entry of the package needs them. */
export interface Peers {
  readonly timers: Pick<typeof import('@sinonjs/fake-timers'), 'createClock'>;
  readonly fc: Pick<typeof import('fast-check'), 'subarray'>;
  /** Set if the test has loaded Yjs. */
  readonly yjs: typeof import('yjs') | undefined;
}

const advice = 'Run "npm install -D fast-check @sinonjs/fake-timers"';

const missing = (name: string) => (cause: unknown) => {
  throw new Error(`search needs the package ${name}, and could not load it. ${advice}`, { cause });
};

export async function loadPeers(): Promise<Peers> {
  const timers = await import('@sinonjs/fake-timers').catch(missing('@sinonjs/fake-timers'));
  const fc = await import('fast-check').catch(missing('fast-check'));
  const yjs = '__ $YJS$ __' in globalThis ? await import('yjs').catch(() => undefined) : undefined;
  return { timers, fc, yjs };
}
