/**
 * The effects of a change of the ring's settings, in words, from the view alone ([CFG-1]): no node is asked, and nothing is
 * changed. Invariant: each sentence is about a setting that changes; a warning says what may be missed or lost. A value that
 * the store would refuse has no preview.
 */
import { msg, str } from '@lit/localize';
import type { NodeView, RingConfig } from '../../src/index.ts';
import { changed } from '../../src/store/ring-config.ts';
import { isPresent } from '../state/reachability.ts';
import { roomModel } from '../state/room-model.ts';
import type { Names } from '../words/animals.ts';
import { duration } from '../words/durations.ts';
import { count, listed, milliseconds, type Noun, share } from '../words/words.ts';
import { type Effect, says, warns } from './effects.ts';
import type { Fieldset } from './settings-fields.ts';

interface Asked {
  readonly view: NodeView;
  readonly names: Names;
  readonly now: RingConfig;
  readonly next: RingConfig;
  readonly changes: (name: keyof RingConfig) => boolean;
}

export function preview(
  view: NodeView,
  names: Names,
  change: Partial<RingConfig>,
): Readonly<Record<Fieldset['name'], readonly Effect[]>> {
  const now = view.ring.config;
  const { n = now.n, r = now.r, w = now.w, ...times } = change;
  // N, R and W limit each other. Each time stands alone.
  const parts = [{ n, r, w }, ...Object.entries(times).map(([name, ms]) => ({ [name]: ms }))];
  const next: RingConfig = Object.assign({ ...now }, ...parts.filter((part) => isAccepted(part, now)));
  const asked: Asked = { view, names, now, next, changes: (name) => next[name] !== now[name] };
  return {
    copies: copies(asked),
    patience: [...suspicion(asked), ...hedge(asked), ...timeout(asked)],
    forgetting: [...reapMemory(asked), ...outs(asked), ...removal(asked)],
  };
}

function isAccepted(change: Partial<RingConfig>, now: RingConfig): boolean {
  try {
    changed(change, now);
    return true;
  } catch {
    return false;
  }
}

function copies({ view, now, next, changes }: Asked): Effect[] {
  const { n, r, w } = next;
  const found: Effect[] = [];
  const members = view.members.filter(isPresent).length;
  if (changes('n')) found.push(says(moved(now.n, n, members, nounOf(view))));
  if (changes('n') || changes('w')) found.push(...quorum('put', w, view));
  if (changes('n') || changes('r')) found.push(...quorum('get', r, view));
  const overlaps = r + w > n;
  const overlapped = now.r + now.w > now.n;
  if (!overlaps && found.length > 0)
    found.push(warns(msg('R + W is not more than N: a read may miss the latest save.')));
  if (overlaps && !overlapped)
    found.push(
      says(
        msg(
          'R + W is more than N again: a read finds the latest save, unless owners are away during the save or the read.',
        ),
      ),
    );
  if (changes('w') && w === 1) {
    found.push(
      warns(msg('A save completes with one copy. If that tab is lost before others have it, the change is lost.')),
    );
  }
  return found;
}

/** The word for members. They are "the tabs" only in a room without visitors and kept nodes. */
function nounOf(view: NodeView): Noun {
  const { visitors, tabs } = roomModel(view);
  return visitors.count > 0 || tabs.some(({ role }) => role === 'kept') ? 'node' : 'tab';
}

/** If there are fewer members than copies, each member has one ([PUT-12]). */
function moved(from: number, to: number, members: number, noun: Noun): string {
  const before = Math.min(from, members);
  const after = Math.min(to, members);
  const changes = `${from} → ${count(to, 'copy')}`;
  const missing = after < to ? ` ${msg(str`That needs ${to} tabs.`)}` : '';
  if (before === after)
    return `${changes}: ${msg(str`nothing moves now, because each of ${count(members, noun)} stores all keys.`)}${missing}`;
  const what =
    after > before
      ? msg(str`about ${share((after - before) / after)} of all copies are new`)
      : msg(
          str`about ${share((before - after) / before)} of all copies are dropped, once the remaining owners have them`,
        );
  const stored = msg(
    str`A tab then stores ${share(after / members)} of all keys on average, not ${share(before / members)}.`,
  );
  return `${changes}: ${what}. ${stored}${missing}`;
}

function quorum(request: 'put' | 'get', waitsFor: number, view: NodeView): Effect[] {
  const members = view.members.filter(isPresent).length;
  const reachable = view.members.filter(({ status }) => status === 'up' || status === 'hidden').length;
  const noun = nounOf(view);
  const needed = Math.min(waitsFor, members);
  const fewNumbers = [msg('none'), msg('one'), msg('two'), msg('three'), msg('four'), msg('five')];
  const away = fewNumbers[members - needed] ?? String(members - needed);
  const tolerance = members > 1 ? msg(str`: with ${count(members, noun)}, ${away} may be away`) : '';
  const waits =
    request === 'put'
      ? msg(str`A save waits for ${count(needed, noun)}`)
      : msg(str`A read waits for ${count(needed, 'answer')}`);
  const found = [says(`${waits}${tolerance}.`)];
  if (needed > reachable) {
    const within = msg(str`Only ${count(reachable, noun)} of ${members} can be reached now`);
    const ends = request === 'put' ? msg('a save would reach too few tabs.') : msg('a read would reach too few tabs.');
    found.push(warns(`${within}: ${ends}`));
  }
  return found;
}

function suspicion({ view, now, next, changes }: Asked): Effect[] {
  if (!changes('suspectAfterMs')) return [];
  const before = now.suspectAfterMs;
  const after = next.suspectAfterMs;
  const meaning =
    after < before
      ? msg('other tabs stand in for it sooner, and a slow tab is suspected more often')
      : msg('requests wait for it longer before other tabs stand in');
  const found = [
    says(msg(str`A silent tab is suspected after ${duration(after)}, not ${duration(before)}: ${meaning}.`)),
  ];
  const slowest = Math.max(0, ...view.members.map(({ rttMs }) => rttMs ?? 0));
  if (after < 2 * slowest) {
    found.push(
      warns(msg(str`A round trip takes up to ${milliseconds(slowest)} here: healthy tabs would be suspected.`)),
    );
  }
  return found;
}

/** Estimates the additional requests from the times of this tab's gets. */
function hedge({ view, now, next, changes }: Asked): Effect[] {
  const after = next.hedgeAfterMs;
  const found: Effect[] = [];
  if (changes('hedgeAfterMs')) {
    const { count: gets, p50, p95, p99 } = view.metrics.get;
    const begins = msg(
      str`The next tab is asked after ${duration(after)} at the latest, not ${duration(now.hedgeAfterMs)}`,
    );
    if (gets === 0) found.push(says(`${begins}.`));
    else if (after < p50)
      found.push(
        warns(`${begins}: ${msg('more than half of this tab’s reads take that long, so most are asked twice.')}`),
      );
    else {
      const part = after < p95 ? msg('more than 5%') : after < p99 ? msg('1% to 5%') : msg('fewer than 1%');
      found.push(says(`${begins}: ${msg(str`${part} of this tab’s reads take that long.`)}`));
    }
  }
  if ((changes('hedgeAfterMs') || changes('requestTimeoutMs')) && after >= next.requestTimeoutMs) {
    found.push(warns(msg('This is not shorter than the request timeout: no other tab is asked in time.')));
  }
  return found;
}

function timeout({ view, now, next, changes }: Asked): Effect[] {
  if (!changes('requestTimeoutMs')) return [];
  const after = next.requestTimeoutMs;
  const found = [
    says(
      msg(
        str`A request without enough answers times out after ${duration(after)}, not ${duration(now.requestTimeoutMs)}.`,
      ),
    ),
  ];
  const { count: puts, p99 } = view.metrics.put;
  if (puts > 0 && after < p99) {
    found.push(
      warns(
        msg(str`1 in 100 saves from this tab took longer than ${milliseconds(p99)}: these would reach too few tabs.`),
      ),
    );
  }
  return found;
}

function reapMemory({ view, names, now, next, changes }: Asked): Effect[] {
  if (!changes('reapMemoryMs')) return [];
  const before = now.reapMemoryMs;
  const after = next.reapMemoryMs;
  const found = [
    says(msg(str`A deletion is remembered for ${duration(after)}, not ${duration(before)}.`)),
    (after < before ? warns : says)(msg('A tab that was away for longer may briefly show what was deleted meanwhile.')),
  ];
  const late = awayLonger(view, names, after);
  if (late.length > 0) found.push(warns(msg(str`Already away for longer: ${listed(late)}.`)));
  return found;
}

function outs({ view, names, now, next, changes }: Asked): Effect[] {
  if (!changes('outAfterMs')) return [];
  const after = next.outAfterMs;
  if (after === 0)
    return [
      says(
        msg(
          str`Absent tabs are no longer replaced: their copies wait for them, even for longer than ${duration(now.outAfterMs)}.`,
        ),
      ),
    ];
  const found = [
    says(msg(str`If no tab has heard from a tab for ${duration(after)}, others store its copies until it is back.`)),
  ];
  const [closed, few] = [after / 20, after / 10].map(duration);
  found.push(says(msg(str`For a closed tab, that is ${closed}. If fewer than ${next.n} tabs are left, it is ${few}.`)));
  const gone = awayLonger(view, names, after);
  if (gone.length > 0) found.push(says(msg(str`Away for longer, so replaced soon: ${listed(gone)}.`)));
  return found;
}

function removal({ view, names, now, next, changes }: Asked): Effect[] {
  if (!changes('removeAfterMs')) return [];
  const after = next.removeAfterMs;
  if (after === 0) {
    const before = duration(now.removeAfterMs);
    const text =
      next.outAfterMs === 0
        ? msg(str`Absent tabs are no longer removed, not even after ${before}.`)
        : msg(str`The room’s activity decides when an absent tab is removed, instead of a fixed time of ${before}.`);
    return [says(text)];
  }
  const found = [
    says(
      msg(
        str`A tab that cannot be reached for ${duration(after)} is removed, even if it is closed. Other tabs take over its data.`,
      ),
    ),
  ];
  const gone = awayLonger(view, names, after);
  if (gone.length > 0) found.push(warns(msg(str`Away for longer, so removed immediately: ${listed(gone)}.`)));
  return found;
}

const awayLonger = (view: NodeView, names: Names, ms: number): string[] =>
  view.members
    .filter(({ status, heardMsAgo }) => status === 'unreachable' && (heardMsAgo ?? 0) > ms)
    .map(({ id }) => names(id).name);
