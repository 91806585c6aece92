/** Why the server keeps a script from its room, in words for the script's errors and warnings. */
import type { NodeView } from '../../api/api.ts';

export const isAlone = ({ links }: NodeView): boolean => !links.some(({ state }) => state === 'open');

export const isRevoked = ({ alarms }: NodeView): boolean => alarms.some(({ code }) => code === 'link-replaced');

export const alarmText = ({ alarms }: NodeView, code: 'signaling' | 'keeper'): string | undefined =>
  alarms.find((alarm) => alarm.code === code)?.message.replace(/\.$/, '');

export function refusalIn(view: NodeView): string | undefined {
  // The alarm's own text promises that changes come along, which needs a disk.
  if (isRevoked(view))
    return 'the link of this room was replaced, and this is the old one: ask a member for the new link';
  return alarmText(view, 'signaling');
}
