/** The name of this device's user. */
import { Subscribers } from '../../async/subscribers.ts';
import type { LiveName } from './api.ts';
import { checkName } from './name-length.ts';

const entry = 'tabring/user-name';

let opened: LiveName | undefined;

/**
 * Follows the name of this browser's user, which `localStorage` keeps for all tabs and rooms of the site. Other devices learn it only if the
 * application puts it into an item or a presence, or mounts the inspector. If the browser refuses to store it, it lasts until the page closes.
 */
export function openUserName(): LiveName {
  opened ??= followName();
  return opened;
}

function followName(): LiveName {
  let unstored: string | undefined;
  const snapshot = (): string => unstored ?? storedName();
  const subscribers = new Subscribers(snapshot);
  // The second event is for another copy of this module in the page, such as the inspector's.
  if (typeof addEventListener === 'function')
    for (const type of ['storage', entry]) addEventListener(type, () => subscribers.announceSoon());
  return {
    snapshot,
    subscribe: (listener) => subscribers.add(listener),
    async set(name) {
      checkName(name);
      try {
        if (name === '') localStorage.removeItem(entry);
        else localStorage.setItem(entry, name);
        unstored = undefined;
      } catch {
        unstored = name;
      }
      subscribers.announceNow();
      if (typeof dispatchEvent === 'function') dispatchEvent(new Event(entry));
    },
  };
}

function storedName(): string {
  try {
    return localStorage.getItem(entry) ?? '';
  } catch {
    return '';
  }
}
