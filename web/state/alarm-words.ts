/** An alarm in words: a short title for where it is mentioned, and what happened with what to do. */
import { msg, str } from '@lit/localize';
import { isSlowDisk } from '../../src/api/slow-disk.ts';
import type { NodeView } from '../../src/index.ts';
import { sentenceOf } from '../errors.ts';
import { shownLanguage } from '../language.ts';

type Alarm = NodeView['alarms'][number];

const titles = (): Readonly<Record<Alarm['code'], string>> => ({
  'late-return': msg('This tab was away for very long'),
  'hints-old': msg('Changes wait for absent tabs'),
  isolated: msg('No other tab can be reached'),
  'other-version': msg('Tabs have different versions of this page'),
  siblings: msg('A key has many versions that were never merged'),
  'clock-size': msg('Very many tabs write one key'),
  'storage-full': msg('This device is full'),
  'storage-nearfull': msg('This device is nearly full'),
  'storage-evictable': msg('The browser may delete what is stored here'),
  'storage-cleared': msg('The data of this tab was deleted'),
  'storage-failed': msg('The database does not work'),
  'storage-lost': msg('The database is gone'),
  'records-lost': msg('Some stored data is damaged'),
  'history-mended': msg('Invalid records of the ring were removed'),
  'history-long': msg('The list of joins and departures is filling up'),
  'history-unsound': msg('A tab reports invalid members'),
  'message-unsent': msg('A bug in Tabring'),
  signaling: msg('The server does not let this tab in'),
  keeper: msg('The server does not save this room'),
  'no-web-locks': msg('This page is served by plain http'),
  slow: msg('Requests are slow'),
  paused: msg('This tab is paused'),
  taken: msg('Another tab has taken the place of this one'),
  erased: msg('This room was removed from this device'),
  'link-replaced': msg('The link of this room was replaced'),
  crashed: msg('This tab has stopped after an error'),
  contradiction: msg('Versions of a key contradict each other'),
  'leave-waits': msg('Leaving waits for absent tabs'),
  'reaping-waits': msg('Deleted keys are not cleaned up'),
  'no-links': msg('This tab cannot connect to the other tabs'),
});

export const alarmTitle = (alarm: Pick<Alarm, 'code'> & Partial<Alarm>): string =>
  isSlowDisk(alarm) ? msg('Saving is slow') : titles()[alarm.code];

/**
 * The sources of the translations. The English page shows the store's own message instead, which has more details.
 * `about` is the key or the nodes that the alarm names.
 */
const summaries = (about: string): Readonly<Record<Alarm['code'], string>> => ({
  siblings: msg(
    str`The key ${about} has many versions that nobody has merged: open it under Ring, and choose what stays.`,
  ),
  'clock-size': msg(
    str`Very many tabs are changing the key ${about}, which makes each change larger. Spread the changes over several keys.`,
  ),
  contradiction: msg(
    str`Versions of the key ${about} claim to have replaced each other, which only a faulty tab can write. Open the key under Ring, choose one version, and then reload all tabs.`,
  ),
  'history-long': msg(
    str`The list of joins and departures is nearly full, and cannot be shortened while these tabs are away: ${about}. Open them, or remove those that are gone for good. When the list is full, no new tab can store data.`,
  ),
  'hints-old': msg(
    str`This tab keeps changes for tabs that have been away for long (${about}), and too few other owners can be reached to take them over. Open these tabs, or remove those that are gone for good.`,
  ),
  'leave-waits': msg(
    str`This tab leaves the ring as soon as enough others have its data, but some are away: ${about}. Open them, or remove those that are gone for good.`,
  ),
  'reaping-waits': msg(
    str`Deleted keys are no longer cleaned up, because tabs that may have older values have been away for long: ${about}. Open them, or remove those that are gone for good.`,
  ),
  isolated: msg(
    'This tab reaches no other tab. Your changes stay here, and go to the other tabs as soon as it reaches them again.',
  ),
  'late-return': msg(
    'This tab had no contact with the others for very long. Its changes are kept. If something deleted is back, delete it again.',
  ),
  'storage-full': msg('The storage is full: this tab saves nothing new until you free some space.'),
  'storage-nearfull': msg(
    'This page has little space left for data: free some space on this device, or leave rooms that you no longer need.',
  ),
  'storage-evictable': msg(
    'The browser has not promised to keep the data of this page, and may delete all of it when space runs low. Bookmark or install the page, and ask it again. Keep the room open in another browser, too.',
  ),
  'storage-cleared': msg(
    'The data of this tab was deleted in this browser. The tab goes on with an empty database, and gets back what other tabs have. Check whether something is missing that only this browser had.',
  ),
  'storage-failed': msg('The database of this tab does not work. Reload the page.'),
  'storage-lost': msg(
    'The database of this tab is gone. The tab accepts no changes. If this message stays, reload the page.',
  ),
  'records-lost': msg(
    'Some data of this tab is damaged, and is skipped. It comes back from other tabs that have copies.',
  ),
  'history-mended': msg(
    'The list of tabs had invalid entries, which this tab has skipped. Check the tabs and the settings under Ring, and correct what is wrong.',
  ),
  'other-version': msg(
    'Some tabs have an older version of this page. Reload them. Until then the versions work apart, and what each tab saves is kept.',
  ),
  'history-unsound': msg(str`These tabs report invalid members: ${about}. Reload them.`),
  'message-unsent': msg(
    'This tab has made messages that others do not accept. That is a bug in Tabring: reload this tab, and report it.',
  ),
  signaling: msg(
    'The server answers but does not let this tab in, so new tabs do not find it. Reload the page; if that does not help, restart the server. An iPhone gets in only when it trusts the certificate of the server.',
  ),
  'no-links': msg(
    'Other tabs are there, but this tab cannot connect to them directly. The cause is often a firewall or a VPN. Try another network, or set up a TURN server.',
  ),
  keeper: msg('The server does not save this room, so changes stay on the devices. Tell the operator of the server.'),
  'no-web-locks': msg(
    'This page came by plain http: everybody in this network can read and change it. Serve it by https; the server of Tabring does that with “npm start -- --https”.',
  ),
  slow: msg(
    'More than one of 100 requests takes longer than 300 ms. Close other tabs and programs, or ask for less at once.',
  ),
  paused: msg(
    'Somebody in this room is trying out what the other tabs do without this one. It resumes shortly; your changes wait until then.',
  ),
  taken: msg('Another tab of this browser has taken the place of this tab. Reload the page to join again.'),
  erased: msg('This room was removed from this device. To use it again, open its link.'),
  'link-replaced': msg(
    'The link of this room was replaced. Ask a person in the room for the new link, and open it on this device: your changes come along.',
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
  const about = /(?<=\bkey )"(?:[^"\\]|\\.)*"/i.exec(message)?.[0] ?? nodes.join(', ');
  return summaries(about)[code];
}
