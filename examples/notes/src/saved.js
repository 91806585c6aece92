// The sync state of a store in plain words.

const badges = {
  checking: 'Checking …',
  device: 'Saved on this device',
  devices: 'Saved on other devices',
  server: 'Saved on the server',
};
export const badgeOf = ({ saved }) => badges[saved];

/** A sentence if the user should know more than the badge says. To be alone in the room is normal. */
export function noticeOf({ replaced, waiting, reach, keeper }) {
  if (replaced) return 'This link was replaced. Ask for the new one, and open it here: your changes come along.';
  if (reach === 'offline') return 'No connection. You can go on working.';
  if (waiting) return 'Waiting for somebody who has this room.';
  if (keeper === 'full') return 'The server has no space left for this room. Delete something, or tell its operator.';
  if (keeper === 'refused') return 'The server refuses to keep this room. Tell its operator.';
  return '';
}
