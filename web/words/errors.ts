/**
 * Errors in words: what happened, and what to do next. In English the first part is the store's own message.
 * Other languages have a summary for each name of an error.
 */
import { msg, str } from '@lit/localize';
import { UnsupportedError } from '../../src/index.ts';
import { shownLanguage } from './language.ts';

const nextSteps = (): Readonly<Record<string, string>> => ({
  OverloadedError: msg('Wait a moment and try again.'),
  QuorumError: msg(
    'Your change may still reach the other tabs. Open more tabs of this room, or end the split, and try again.',
  ),
  StorageError: msg(
    'Free up space on this device, check that this page may store data, or reload the page. Then try again.',
  ),
  UnknownOutcomeError: msg('Check whether the change is there. If not, try again.'),
  UnreachableError: msg('Try again when the other tabs are reachable.'),
  SignalingError: msg('Fix the cause, then reload this page.'),
  ClosedError: msg('Reload this page to join again.'),
  KeyError: msg('Use another name.'),
  ValueTooLargeError: msg('Remove something first.'),
  DecodeError: msg('Another program wrote this cart. Use a cart with a different URL.'),
  SiblingsTooLargeError: msg('Open “Ring” and choose which version to keep.'),
  UnsupportedError: msg('Tabring runs in current versions of Chrome, Edge, Firefox and Safari.'),
  OtherFileError: msg('Choose a file created with “Save to a file”.'),
  MemberError: msg('That tab may have left already: check the list of tabs.'),
});

/** The sources of the translations. `sentence` is the store's English message. */
const summaries = (sentence: string): Readonly<Record<string, string>> => ({
  OtherFileError: msg('This file is not a room export.'),
  OverloadedError: msg('Too many requests at once.'),
  QuorumError: msg('Too few tabs saved it in time.'),
  StorageError: msg('This browser could not save it.'),
  UnreachableError: msg('Nothing was deleted: the tabs that may have it cannot be reached.'),
  SignalingError: msg(str`This tab’s connection to the server was refused. The message in English: “${sentence}”`),
  ClosedError: msg('This tab is no longer in the ring.'),
  KeyError: msg('That is not a valid key.'),
  ValueTooLargeError: msg('That is too large.'),
  DecodeError: msg('The stored value cannot be read.'),
  SiblingsTooLargeError: msg('There are too many versions to read them at once.'),
  UnsupportedError: msg('This browser lacks a required feature.'),
  MemberError: msg('This tab is not a member of the ring.'),
});

/** The store's own message in English; in another language, the summary for the error's name. */
function whatHappened(name: string, message: string): string {
  if (message === '') return msg('Something went wrong for an unknown reason.');
  const sentence = sentenceOf(message);
  if (shownLanguage() === 'en') return sentence;
  const known = summaries(sentence);
  const summary = Object.hasOwn(known, name) ? known[name] : undefined;
  return summary ?? msg(str`That did not work. The message in English: “${sentence}”`);
}

/** Texts that replace messages for programmers. */
function inPlainWords(error: unknown, name: string): string | undefined {
  if (error instanceof UnsupportedError) return lacking(error.missing);
  return name === 'UnknownOutcomeError' ? msg('No tab has confirmed yet that it is saved.') : undefined;
}

function lacking(missing: string): string {
  if (missing === 'RTCPeerConnection')
    return msg(
      'This browser has no WebRTC, so it cannot connect to other tabs. If your device is in Lockdown Mode, turn that off for this website. Otherwise check whether a setting or an extension turns WebRTC off.',
    );
  if (missing === 'indexedDB')
    return msg(
      'This browser does not let this page store data. Leave the private window, or allow the page to store data.',
    );
  return msg(
    str`This browser is too old, or a setting turns off a part that this page needs (${missing}). Update the browser.`,
  );
}

/** The error's message as a sentence, and the next step after it. */
export function explained(error: unknown): string {
  const [message, name] = error instanceof Error ? [error.message, error.name] : [String(error), ''];
  const steps = nextSteps();
  const isKnown = Object.hasOwn(steps, name);
  const happened = inPlainWords(error, name) ?? whatHappened(name, message.trim());
  return `${happened} ${isKnown ? steps[name] : msg('Try again. If it fails again, reload this page.')}`;
}

/** With a capital letter and a full stop, which messages for programs lack. */
export const sentenceOf = (text: string): string =>
  `${text.charAt(0).toUpperCase()}${text.slice(1)}${/[.!?]$/.test(text) ? '' : '.'}`;
