// The sync state of a store in plain words.

const badges = {
  checking: 'Checking …',
  device: 'Saved on this device',
  devices: 'Saved on other devices',
  server: 'Saved on the server',
};

/**
 * Where this device's edits are. The badge says more unless this device has the edits of the others.
 * @param {import('tabring').SyncState} state
 */
export function badgeOf({ saved, freshness, heardAt }) {
  const badge = badges[saved];
  if (saved === 'checking' || freshness === 'current') return badge;
  if (freshness === 'receiving') return `${badge} · receiving …`;
  if (heardAt !== undefined) return `${badge} · last update ${timeOrDay(new Date(heardAt))}`;
  return saved === 'device' ? badge : `${badge} · may be out of date`;
}

/**
 * The badge is green only if all is saved elsewhere, and this device is up to date.
 * @param {import('tabring').SyncState} state
 */
export const classOf = ({ saved, freshness }) => `${saved} ${freshness}`;

function timeOrDay(date) {
  const isToday = date.toDateString() === new Date().toDateString();
  return date.toLocaleString(undefined, isToday ? { timeStyle: 'short' } : { dateStyle: 'short' });
}

/** A sentence if the user should know more than the badge says. To be alone in the room is normal. */
export function noticeOf({ replaced, waiting, reach, keeper }) {
  if (replaced) return 'This link was replaced. Ask for the new one, and open it here: your changes come along.';
  if (reach === 'offline') return 'No connection. You can go on working.';
  if (waiting) return 'Waiting for somebody who has this room.';
  if (keeper === 'full') return 'The server has no space left for this room. Delete something, or tell its operator.';
  if (keeper === 'refused') return 'The server refuses to keep this room. Tell its operator.';
  return '';
}
