/**
 * Finds the records that one peer lacks of the *reaped set* (the fingerprints of old deleted and replaced writes), so that the
 * whole set need not be sent ([REAP-3]). A node lacks the records of the days that it has missed. So the records are sorted by
 * date, and compared by the digests of ever shorter *periods*. reaped-anti-entropy.ts sends the messages.
 * The invariant: each answer settles or splits a period.
 */

import { digestOf, type Seen } from '../dynamo/version/seen.ts';
import { PERIODS_MAX, type Period, type PeriodSummary } from '../messages/periods.ts';
import type { Random } from '../step/random.ts';

/** A period with more records is split, unless the peer lacks most of them. */
const FEW_RECORDS = 24;
const FAN_OUT = 16;

export class ReapedComparison {
  /** The records of each period that may differ, the oldest first. */
  #open: readonly Seen[];
  readonly #most: number;
  readonly #random: Pick<Random, 'pick'>;

  /** `records`: the oldest first. `most`: how many one message takes. */
  constructor(records: Seen, most: number, random: Pick<Random, 'pick'>) {
    this.#open = records.length > 0 ? [records] : [];
    this.#most = most;
    this.#random = random;
  }

  /** Returns the records to send unasked: a few are cheaper than a question about them. */
  begin(): Seen {
    return this.#open.every(({ length }) => length <= FEW_RECORDS) ? this.answered([]) : [];
  }

  /** The periods to ask about next. None if the comparison is over. */
  get periods(): Period[] {
    return this.#open.slice(0, PERIODS_MAX).map((records) => {
      const [first = '', from = 0] = records.at(0) ?? [];
      const [last = '', to = 0] = records.at(-1) ?? [];
      return [
        [first, from],
        [last, to],
      ];
    });
  }

  /** Takes what the peer has of each period, and returns the records to send. A period without a summary counts as empty. */
  answered(summaries: readonly PeriodSummary[]): Seen {
    const asked = [...this.#open.slice(0, PERIODS_MAX).entries()];
    const left: Seen[][] = [];
    let sent: Seen = [];
    // All members share their sets with a new member at once. If each goes through the periods in a random order, few send the same
    // records.
    for (const [at, records] of this.#random.pick(asked, asked.length)) {
      const [count = 0, digest] = summaries[at] ?? [];
      if (count === records.length && digest === digestOf(records)) continue;
      const isWorthSending = records.length <= FEW_RECORDS || 2 * count < records.length;
      if (!isWorthSending || records.length > this.#most) left[at] = split(records);
      else if (sent.length + records.length > this.#most) left[at] = [records];
      else sent = sent.concat(records);
    }
    this.#open = [...left.flat(), ...this.#open.slice(PERIODS_MAX)];
    return sent;
  }
}

function split(records: Seen): Seen[] {
  const parts = Math.max(2, Math.min(FAN_OUT, Math.ceil(records.length / FEW_RECORDS)));
  const length = Math.ceil(records.length / parts);
  return Array.from({ length: Math.ceil(records.length / length) }, (_, at) =>
    records.slice(at * length, (at + 1) * length),
  );
}
