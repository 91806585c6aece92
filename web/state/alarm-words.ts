/** An alarm in words: a short title for where it is mentioned, and what happened with what to do. */

import { msg, str } from '@lit/localize';
import { isSlowDisk } from '../../src/api/slow-disk.ts';
import { unreadableCountIn } from '../../src/api/unreadable-count.ts';
import type { NodeView } from '../../src/index.ts';
import { sentenceOf } from '../words/errors.ts';
import { shownLanguage } from '../words/language.ts';

type Alarm = NodeView['alarms'][number];

const titles = (): Readonly<Record<Alarm['code'], string>> => ({
  'late-return': msg('This tab was away for a long time'),
  unreadable: msg('Some data needs a newer invitation'),
  'hints-old': msg('Changes are waiting for absent tabs'),
  isolated: msg('No other tab can be reached'),
  'other-version': msg('Tabs have different versions of this page'),
  siblings: msg('A key has many versions that were never merged'),
  'clock-size': msg('Many tabs are writing to one key'),
  'storage-full': msg('This device is full'),
  'storage-nearfull': msg('This device is nearly full'),
  'storage-evictable': msg('The browser may delete what is stored here'),
  'storage-cleared': msg('This tab’s data was deleted'),
  'storage-failed': msg('The database is not working'),
  'storage-lost': msg('The database is gone'),
  'records-lost': msg('Some stored data is damaged'),
  'history-mended': msg('Invalid ring records were removed'),
  'history-long': msg('The list of joins and departures is filling up'),
  'history-unsound': msg('A tab reports invalid members'),
  'message-unsent': msg('A bug in Tabring'),
  signaling: msg('This tab’s connection to the server was refused'),
  keeper: msg('The server is not saving this room'),
  'no-web-locks': msg('This page is served over plain http'),
  slow: msg('Requests are slow'),
  paused: msg('This tab is paused'),
  taken: msg('Another tab has replaced this one'),
  erased: msg('This room was removed from this device'),
  'link-replaced': msg('The link to this room was replaced'),
  crashed: msg('This tab has stopped after an error'),
  'leave-waits': msg('Waiting for absent tabs before leaving'),
  'no-links': msg('This tab cannot connect to the other tabs'),
});

export const alarmTitle = (alarm: Pick<Alarm, 'code'> & Partial<Alarm>): string =>
  isSlowDisk(alarm) ? msg('Saving is slow') : titles()[alarm.code];

/**
 * The sources of the translations. The English page shows the store's own message instead, which has more details.
 * `about` is the key, the number or the nodes that the alarm names.
 */
const summaries = (about: string): Readonly<Record<Alarm['code'], string>> => ({
  siblings: msg(str`The key ${about} has many unmerged versions. Open it under Ring and choose what to keep.`),
  'clock-size': msg(
    str`Many tabs are changing the key ${about}, which makes each change larger. Spread the changes over several keys.`,
  ),
  'history-long': msg(
    str`The list of joins and departures is nearly full, and cannot be shortened while these tabs are away: ${about}. Open them, or remove those that are gone for good. When the list is full, no new tab can store data.`,
  ),
  'hints-old': msg(
    str`This tab is holding changes for tabs that have been away for a long time (${about}), and too few other owners can be reached to take them over. Open these tabs, or remove those that are gone for good.`,
  ),
  'leave-waits': msg(
    str`This tab leaves the ring as soon as enough others have its data, but some are away: ${about}. Open them, or remove those that are gone for good.`,
  ),
  isolated: msg('This tab cannot reach any other tab. Your changes stay here and will sync when it reconnects.'),
  'late-return': msg(
    'This tab was disconnected for a long time. Its changes are kept. If deleted data reappears, delete it again.',
  ),
  unreadable: msg(
    str`This invitation cannot read ${about} of the stored values, because they were written with another one. They stay in the room. Ask a member for the newest invitation.`,
  ),
  'storage-full': msg('Storage is full. This tab cannot save anything new until you free up space.'),
  'storage-nearfull': msg(
    'This page is running out of storage. Free up space on this device, or leave rooms that you no longer need.',
  ),
  'storage-evictable': msg(
    'The browser has not promised to keep this page’s data and may delete all of it when space runs low. Install the page, then ask the browser again. Keep the room open in another browser, too.',
  ),
  'storage-cleared': msg(
    'This tab’s data was deleted in this browser. The tab continues with an empty database and recovers what other tabs have. Data that was only in this browser may be missing, so check for it.',
  ),
  'storage-failed': msg('This tab’s database is not working. Reload the page.'),
  'storage-lost': msg('This tab’s database is gone, so it cannot accept changes. If this continues, reload the page.'),
  'records-lost': msg(
    'Some of this tab’s data is damaged and was skipped. It will be recovered from tabs that have copies.',
  ),
  'history-mended': msg(
    'The list of tabs had invalid entries, which this tab has skipped. Check the tabs and the settings under Ring, and correct what is wrong.',
  ),
  'other-version': msg(
    'Some tabs have an older version of this page. Reload them. Until then the versions run separately, and what each tab saves is kept.',
  ),
  'history-unsound': msg(str`These tabs report invalid members: ${about}. Reload them.`),
  'message-unsent': msg(
    'This tab produced messages that other tabs reject. That is a bug in Tabring: reload this tab and report it.',
  ),
  signaling: msg(
    'The server is running but this tab cannot connect, so new tabs cannot find it. Reload the page; if that does not help, try another network or restart the server. An iPhone can connect only if it trusts the server’s certificate.',
  ),
  'no-links': msg(
    'Other tabs are there, but this tab cannot connect to them directly. The cause is often a firewall or a VPN. Try another network, or set up a TURN server.',
  ),
  keeper: msg('The server is not saving this room, so changes stay on the devices. Contact the server’s operator.'),
  'no-web-locks': msg(
    'This page was loaded over plain http, so anyone on this network can read and change it. Serve it over https, for example with “npm start -- --https”.',
  ),
  slow: msg(
    'More than 1 in 100 requests takes longer than 300 ms. Close other tabs and programs, or send fewer requests at once.',
  ),
  paused: msg(
    'Someone in this room is testing how the other tabs cope without this one. It resumes shortly; your changes wait until then.',
  ),
  taken: msg('Another tab in this browser has replaced this one. Reload the page to join again.'),
  erased: msg('This room was removed from this device. To use it again, open its link.'),
  'link-replaced': msg(
    'The link to this room was replaced. Ask a member for the new link and open it on this device to keep your changes.',
  ),
  crashed: msg('This tab has stopped after an error. Reload the page.'),
});

/** The store's own English message; in another language the page's text for this alarm, with the same nodes or the same key. */
export function alarmText({ code, message }: Alarm, { members }: NodeView): string {
  if (shownLanguage() === 'en') return sentenceOf(message);
  if (isSlowDisk({ message }))
    return msg(
      'This device’s disk is not responding. Keep this tab open: saving continues when the disk responds. If that takes several minutes, restart the browser.',
    );
  const nodes = members.map(({ id }) => id).filter((id) => message.includes(id));
  const about = /(?<=\bkey )"(?:[^"\\]|\\.)*"/i.exec(message)?.[0] ?? unreadableCountIn(message) ?? nodes.join(', ');
  return summaries(about)[code];
}
