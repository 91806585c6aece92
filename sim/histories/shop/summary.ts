/** The looks of some days as figures. Invariant: a figure without data is NaN, and a dash on the page. */
import { quantile } from '../../experiments/paper/stats.ts';
import type { Measured, Sample } from './measure.ts';
import { day, hour } from './visits.ts';

/** The figures of one day, or of all days. */
export interface DayFigures {
  /** The mean number of tabs that are awake. */
  readonly awake: number;
  /**
   * The share of reads that found the newest value, from 0 to 1. Reads of writes on the other side of a network partition do not
   * count.
   */
  readonly found: number;
  /** The share of all reads that missed a write which a tab within reach has. */
  readonly overlooked: number;
  /**
   * The share of all reads that missed a write on the other side of a network partition; and of those that missed a write which never
   * left its tab, or its side of a network partition.
   */
  readonly severed: number;
  readonly confined: number;
  readonly away: number;
  readonly thin: number;
  readonly durable: number;
  /** Bytes that anti-entropy moved, for each byte that the joins and departures of members made necessary. */
  readonly moved: number;
  /** The hints at the quietest moment of the night. */
  readonly hints: number;
  /** The most events in the history. */
  readonly history: number;
  /** Members that are out, at the end. */
  readonly out: number;
  readonly writers: { readonly p50: number; readonly p99: number };
  /** The mean number of deleted keys. */
  readonly deleted: number;
  readonly diskBytes: number;
  /** Nodes that a tab dials, at the end. */
  readonly dialled: number;
  /** The p99 of openings, for nodes that were there before. */
  readonly openingMs: number;
}

/** The hour of the day at which the night ends. */
const nightEnds = 6;

export function figuresOf(looks: readonly Sample[]): DayFigures {
  const sum = (of: (look: Sample) => number): number => looks.reduce((total, look) => total + of(look), 0);
  const mean = (of: (look: Sample) => number): number => sum(of) / looks.length;
  const night = looks.filter(({ at }) => at % day > 0 && at % day <= nightEnds * hour);
  const writers = looks.flatMap((look) => look.writers);
  return {
    awake: mean(({ awake }) => awake),
    found: 1 - sum(({ missed }) => missed) / sum(({ reads, severed }) => reads - severed),
    overlooked: sum(({ overlooked }) => overlooked) / sum(({ reads }) => reads),
    severed: sum(({ severed }) => severed) / sum(({ reads }) => reads),
    confined: sum(({ confined }) => confined) / sum(({ reads }) => reads),
    away: sum(({ away }) => away) / sum(({ sampled }) => sampled),
    thin: sum(({ thin }) => thin) / sum(({ sampled }) => sampled),
    durable: sum(({ durable }) => durable) / sum(({ receipts }) => receipts),
    moved: sum(({ moved }) => moved) / sum(({ shares, dataBytes }) => shares * dataBytes),
    hints: Math.min(...night.map(({ hints }) => hints)),
    history: Math.max(...looks.map(({ history }) => history)),
    out: looks.at(-1)?.members.out ?? 0,
    writers: { p50: quantile(writers, 0.5), p99: quantile(writers, 0.99) },
    deleted: mean(({ deleted }) => deleted),
    diskBytes: mean(({ diskBytes }) => diskBytes),
    dialled: looks.at(-1)?.dialled ?? 0,
    openingMs: quantile(
      looks.flatMap((look) => look.openingMs),
      0.99,
    ),
  };
}

/** The looks of each day. */
export function partsOf({ looks, days }: Measured): readonly (readonly Sample[])[] {
  return Array.from({ length: Math.ceil(days) }, (_, index) =>
    looks.filter(({ at }) => Math.ceil(at / day) === index + 1),
  );
}

/** How long after departures all keys had their copies again, in ms. */
export function healingOf({ looks }: Measured, hadHeir: boolean): { readonly p50: number; readonly p90: number } {
  const healings = looks.flatMap((look) => look.healings).filter((healing) => healing.hadHeir === hadHeir);
  const ms = healings.map((healing) => healing.ms ?? Number.POSITIVE_INFINITY);
  return { p50: quantile(ms, 0.5), p90: quantile(ms, 0.9) };
}
