/**
 * Notes of this device's actions under one secret ([SEC-21], [SEC-22]). The notes are in localStorage, so a tab that wakes can read them before
 * it uses a link. `eraseRoom` removes them by the prefix in their names.
 *
 *   tabring/retired/PREFIX   the secret is known to be replaced; perhaps with a voucher
 *   tabring/revoking/PREFIX  whether a tab waits for the outcome of a revocation
 *   tabring/met/PREFIX       the time in ms of `serverClock` at which another device was last heard
 *   tabring/writers/PREFIX   the names under which this device's tabs have written
 */
import type { Actor } from '../../core/ids.ts';
import { type Voucher, voucherOf } from '../../room/revocation/lineage.ts';
import type { ContactNotes } from '../../room/revocation/room-secrets.ts';
import { serverClock } from '../../room/revocation/server-clock.ts';
import { recall, remember } from './web-storage.ts';

type Kind = 'retired' | 'revoking' | 'met' | 'writers';
type Watcher = (event: Pick<StorageEvent, 'key'>) => void;

/** One for each opening. After a revocation, the user is asked about the writes of older ones. */
const writersMax = 200;

const local = (): Storage => localStorage;
const read = (kind: Kind, prefix: string): string | undefined => recall(local, `tabring/${kind}/${prefix}`, /./);

/** The page that writes a note gets no `storage` event, but may have a second store of the room. */
const watchers = new Set<Watcher>();

function write(kind: Kind, prefix: string, text: string): void {
  const key = `tabring/${kind}/${prefix}`;
  if (read(kind, prefix) !== text && remember(local, key, text)) for (const watcher of watchers) watcher({ key });
}

export const contactNotesOf = (prefix: string): ContactNotes => ({
  isRetired: () => read('retired', prefix) !== undefined,
  retire: (voucher) => noteRetired(prefix, voucher),
  // A clock that is set back must not hide an earlier contact.
  met: () => write('met', prefix, String(Math.max(serverClock.now(), metAt([prefix]) ?? 0))),
  isRevoking: () => read('revoking', prefix) === 'true',
  noteRevoking: (isRevoking) => write('revoking', prefix, String(isRevoking)),
});

/** Calls the listener when any tab changes a note `retired` or `revoking`, and when this page may have slept through that. */
export function watchNotes(listener: () => void, signal: AbortSignal): void {
  if (signal.aborted) return;
  const written: Watcher = ({ key }) => {
    if (/^tabring\/(retired|revoking)\//.test(key ?? '')) listener();
  };
  watchers.add(written);
  signal.addEventListener('abort', () => watchers.delete(written));
  globalThis.addEventListener?.('storage', written, { signal });
  // `capture` also catches the events of the document.
  for (const type of ['pageshow', 'resume', 'visibilitychange'])
    globalThis.addEventListener?.(type, listener, { signal, capture: true });
}

export function noteRetired(prefix: string, voucher?: Voucher): void {
  if (voucher !== undefined) write('retired', prefix, `${voucher.node} ${voucher.text}`);
  else if (read('retired', prefix) === undefined) write('retired', prefix, 'retired');
}

/** Whether this device was present when a secret with one of these lineage keys revoked that of the prefix. */
export function isVouchedFor(prefix: string, keys: readonly string[]): boolean {
  const [node = '', text] = read('retired', prefix)?.split(' ') ?? [];
  return text !== undefined && keys.some((key) => voucherOf(key, node) === text);
}

/** Undefined if no tab has noted a contact. */
export function metAt(prefixes: readonly string[]): number | undefined {
  const times = prefixes.flatMap((prefix) => read('met', prefix) ?? []).map(Number);
  return times.length === 0 ? undefined : Math.max(...times);
}

export const writersOf = (prefix: string): Actor[] => read('writers', prefix)?.split(' ') ?? [];

export const noteWriter = (prefix: string, writer: Actor): void =>
  write('writers', prefix, [...writersOf(prefix), writer].slice(-writersMax).join(' '));
