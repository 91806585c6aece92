/**
 * Errors in words: what happened, and what to do next. The first part is the store's English message; german.ts has it by the
 * error's name.
 */
import { msg, str } from '@lit/localize';
import { UnsupportedError } from '../src/index.ts';

const nextSteps = (): Readonly<Record<string, string>> => ({
  OverloadedError: msg('Wait a moment, and try again.'),
  QuorumError: msg(
    'Your change may still reach the other tabs. Open more tabs of this room, or end the split, and try again.',
  ),
  StorageError: msg(
    'Free some space on this device, check that this page may store data, or reload the page. Then try again.',
  ),
  UnknownOutcomeError: msg('Check whether the change is there. If not, try again.'),
  UnreachableError: msg('Try again when the other tabs are within reach.'),
  SignalingError: msg('Fix the cause, then reload this page.'),
  ClosedError: msg('Reload this page to join again.'),
  KeyError: msg('Use another name.'),
  ValueTooLargeError: msg('Remove something first.'),
  DecodeError: msg('Another program wrote this cart: use another cart, with another address.'),
  SiblingsTooLargeError: msg('Open “Ring”, and keep one of the versions that it lists.'),
  UnsupportedError: msg('Tabring runs in current versions of Chrome, Edge, Firefox and Safari.'),
  OtherFileError: msg('Choose a file that “Save to a file” has made.'),
  MemberError: msg('That tab may have left already: check the list of tabs.'),
});

/** Texts that replace messages for programmers. */
function inPlainWords(error: unknown, name: string): string | undefined {
  if (error instanceof UnsupportedError) return lacking(error.missing);
  return name === 'UnknownOutcomeError' ? msg('No tab has confirmed yet that it is saved.', { id: name }) : undefined;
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
  const [said, name] = error instanceof Error ? [error.message, error.name] : [String(error), ''];
  const text = said.trim();
  const steps = nextSteps();
  const isKnown = Object.hasOwn(steps, name);
  const own =
    text === ''
      ? msg('That did not work, and the page does not know why.')
      : msg(str`${sentenceOf(text)}`, { id: isKnown ? name : 'Error' });
  const happened = inPlainWords(error, name) ?? own;
  return `${happened} ${isKnown ? steps[name] : msg('Try again. If it fails again, reload this page.')}`;
}

/** With a capital letter and a full stop, which messages for programs lack. */
export const sentenceOf = (text: string): string =>
  `${text.charAt(0).toUpperCase()}${text.slice(1)}${/[.!?]$/.test(text) ? '' : '.'}`;
