/** Figures of a benchmark run: quantiles of what was measured, and latencies divided by their floors. */

export interface Quantiles {
  readonly count: number;
  /** Milliseconds. */
  readonly p50: number;
  readonly p95: number;
  readonly p99: number;
  readonly p999: number;
}

export interface Figures {
  readonly layout: string;
  /** Floors: over bare data channels and with bare commits, see floors.ts. */
  readonly roundTrip: Quantiles;
  readonly bareGet: Quantiles;
  readonly barePut: Quantiles;
  readonly put: Quantiles;
  /** Puts while the page reads the store's trace. */
  readonly overheard: Quantiles;
  /** Undefined if every tab is a primary of every key. */
  readonly forwarded: Quantiles | undefined;
  readonly get: Quantiles;
  readonly update: Quantiles;
  /** Puts per second with 32 in flight. */
  readonly throughput: number;
}

/** Latencies divided by their floors. Machines differ, and these ratios should not. */
export interface Ratios {
  readonly put: number;
  /** A ratio of 99th percentiles. The others are of medians. */
  readonly putP99: number;
  /** The same as `put`, while the page reads the trace. The difference is the cost of the trace. */
  readonly overheard: number;
  /** Divided by a bare put and one round trip. */
  readonly forwarded: number | undefined;
  readonly get: number;
  /** Divided by a bare get and a bare put. */
  readonly update: number;
}

export function quantiles(samples: readonly number[]): Quantiles {
  const sorted = samples.toSorted((a, b) => a - b);
  const at = (share: number): number => sorted[Math.max(0, Math.ceil(share * sorted.length) - 1)] ?? Number.NaN;
  return { count: sorted.length, p50: at(0.5), p95: at(0.95), p99: at(0.99), p999: at(0.999) };
}

export function ratiosOf(figures: Figures): Ratios {
  const { roundTrip, bareGet, barePut, put, overheard, forwarded, get, update } = figures;
  return {
    put: put.p50 / barePut.p50,
    putP99: put.p99 / barePut.p99,
    overheard: overheard.p50 / barePut.p50,
    forwarded: forwarded && forwarded.p50 / (barePut.p50 + roundTrip.p50),
    get: get.p50 / bareGet.p50,
    update: update.p50 / (bareGet.p50 + barePut.p50),
  };
}

export function tableOf(figures: Figures): string {
  const ratios = ratiosOf(figures);
  const rows: [name: string, measured: Quantiles | undefined, ratio?: number | undefined][] = [
    ['round trip (floor)', figures.roundTrip],
    ['bare get (floor)', figures.bareGet],
    ['bare put (floor)', figures.barePut],
    ['get', figures.get, ratios.get],
    ['put', figures.put, ratios.put],
    ['put, overheard', figures.overheard, ratios.overheard],
    ['put, forwarded', figures.forwarded, ratios.forwarded],
    ['update', figures.update, ratios.update],
  ];
  const lines = rows.map(([name, measured, ratio]) =>
    measured === undefined
      ? row([name, '–', '', '', '', ''])
      : row([name, String(measured.count), ...msOf(measured), ratio?.toFixed(2) ?? '']),
  );
  const head = row([figures.layout, 'count', 'p50 ms', 'p95 ms', 'p99 ms', 'p50 / floor']);
  const late = `p99 of a put / p99 of a bare put: ${ratios.putP99.toFixed(2)}`;
  const inFlight = `32 puts in flight: ${Math.round(figures.throughput)} per second`;
  return [head, ...lines, late, inFlight].join('\n');
}

const msOf = ({ p50, p95, p99 }: Quantiles): string[] => [p50, p95, p99].map((ms) => ms.toFixed(2));

export const row = ([name = '', ...cells]: readonly string[]): string =>
  name.padEnd(32) + cells.map((cell) => cell.padStart(12)).join('');
