/** The badge's words for a store's state. */
import type { AlarmCode, SyncState } from '../../src/index.ts';
import type { Words } from './words.ts';

const places = { device: 'savedOnDevice', devices: 'savedOnDevices', server: 'savedOnServer' } as const;

/** Where this device's edits are. It says more unless this device has the edits of the others. */
export function statusOf({ stopped, lost, saved, saving, freshness, heardAt }: SyncState, words: Words): string {
  if (stopped) return words.say('notSaving');
  if (lost) return words.say('maybeLost');
  if (saved === 'checking') return words.say(saving ? 'saving' : 'checking');
  const place = words.say(saving ? 'saving' : places[saved]);
  if (freshness === 'current') return place;
  if (freshness === 'receiving') return `${place} · ${words.say('receiving')}`;
  if (heardAt !== undefined) return `${place} · ${words.say('lastUpdate', { time: words.timeOrDay(heardAt) })}`;
  return saving || saved === 'device' ? place : `${place} · ${words.say('maybeStale')}`;
}

/** Whether all is saved elsewhere, and this device is up to date. */
export const isAllWell = ({ stopped, lost, saved, saving, setAside, freshness }: SyncState): boolean =>
  !stopped && !lost && !saving && !setAside && freshness === 'current' && (saved === 'devices' || saved === 'server');

export type Problem = NonNullable<ReturnType<typeof problemOf>>;

/** The most urgent thing that the user should know. To be alone in the room is normal. */
export function problemOf(state: SyncState, alarms: readonly AlarmCode[], isClosed = false) {
  const has = (...codes: AlarmCode[]): boolean => codes.some((code) => alarms.includes(code));
  if (has('storage-failed', 'storage-lost', 'taken', 'crashed', 'erased')) return 'stopped';
  // Another tab has the new invitation, and has closed this one's store. Otherwise the page has closed it, and knows why.
  if (isClosed) return state.replaced || has('link-replaced') ? 'stopped' : undefined;
  if (has('storage-full')) return 'noSpace';
  // A revocation cannot end without the login.
  if (state.server === 'login' && !state.movedTo) return 'needsLogin';
  if (state.revoking) return 'shutOutUnknown';
  if (state.replaced) return 'linkReplaced';
  if (state.movedTo) return 'moved';
  if (state.server === 'newer') return 'newerServer';
  if (state.server === 'older') return 'olderServer';
  if (state.server === 'refused') return 'notLetIn';
  // A slow disk also makes the databases of other tabs look blocked.
  if (state.slowDisk) return 'slowDisk';
  if (state.blocked) return 'otherTabFrozen';
  if (state.server === 'down') return 'serverDown';
  if (state.reach === 'offline') return 'offline';
  if (state.refusal) return state.refusal === 'quota' ? 'quotaFull' : 'roomDeleted';
  if (state.waiting) return 'waiting';
  if (state.keeper === 'full') return 'serverFull';
  if (state.keeper === 'refused') return 'serverRefuses';
  if (state.branched) return 'branchedNotice';
  if (state.setAside) return 'setAsideNotice';
  return has('storage-nearfull') ? 'deviceFull' : undefined;
}
