/**
 * A button in a corner of the page, and the inspector in a panel above it. Invariant: the page's layout and styles stay as they are,
 * and the inspector is loaded only when the panel first opens, or has to follow faults of the room.
 */
import type { Store } from '../../src/index.ts';
import type { InspectorOptions } from './api.ts';
import { adoptStyles } from './element.ts';

const placeAttribute = 'data-tabring-inspector';

const styles = `
  :host { all: initial !important; display: contents !important; color-scheme: inherit !important; }
  button, tabring-inspector { position: fixed; z-index: 2147483647; right: 16px; box-sizing: border-box; }
  button {
    bottom: calc(16px + var(--place) * 52px);
    display: flex; align-items: center; gap: 8px; height: 44px; padding: 0 16px 0 12px;
    border: 1px solid #78827b; border-radius: 22px; background: #1b1e1c; color: #eceeec; box-shadow: 0 2px 10px rgb(0 0 0 / 25%);
    font: 550 14px system-ui, sans-serif; cursor: pointer;
  }
  button::before {
    content: ''; width: 20px; height: 20px; box-sizing: border-box; border: 4px solid; border-radius: 50%;
    border-color: #e67339 #7bd3ae #7bd3ae #3280dd; rotate: 20deg;
  }
  button:hover { background: #303532; }
  button:focus-visible { outline: 3px solid #12684f; outline-offset: 2px; box-shadow: 0 0 0 2px #fff; }
  button[data-cut] { background: #f1c063; color: #1d211f; }
  button[data-cut]::before { border-color: currentColor transparent; }
  tabring-inspector {
    --bottom: calc(68px + var(--place) * 52px);
    bottom: var(--bottom); width: min(440px, 100% - 32px); height: min(800px, 100% - var(--bottom) - 16px);
    overflow: auto; overscroll-behavior: contain; border-radius: 16px; box-shadow: 0 8px 40px rgb(0 0 0 / 28%);
  }
  @media (max-width: 480px) { tabring-inspector { right: 8px; width: calc(100% - 16px); } }
  @media print { button, tabring-inspector { display: none; } }
`;

/** The buttons of several stores stand above each other. */
function freePlace(): number {
  const taken = [...document.querySelectorAll(`[${placeAttribute}]`)].map((host) => host.getAttribute(placeAttribute));
  let place = 0;
  while (taken.includes(String(place))) place += 1;
  return place;
}

/** Returns a function that removes the button and the panel. */
export function addFloatingPanel(store: Store<unknown>, { open, roomFaults }: InspectorOptions): () => void {
  const place = freePlace();
  const host = document.createElement('div');
  host.setAttribute(placeAttribute, String(place));
  const root = host.attachShadow({ mode: 'open' });
  adoptStyles(root, `${styles} * { --place: ${place}; }`);

  const button = document.createElement('button');
  button.lang = 'en';
  const showCut = (isCut: boolean): void => {
    button.textContent = isCut ? 'Tabring inspector: cut off' : 'Tabring inspector';
    button.toggleAttribute('data-cut', isCut);
  };
  showCut(false);
  root.append(button);

  const inspector = document.createElement('tabring-inspector');
  inspector.store = store;
  inspector.roomFaults = roomFaults === true;
  // A tab that is cut off must not look normal while its panel is closed.
  inspector.shadowRoot?.addEventListener('cut', (event) => showCut(event instanceof CustomEvent && event.detail));

  const show = (isOpen: boolean): void => {
    button.ariaExpanded = String(isOpen);
    inspector.hidden = !isOpen;
    if ((isOpen || inspector.roomFaults) && !inspector.parentNode) root.append(inspector);
  };
  show(open === true);
  button.addEventListener('click', () => show(inspector.hidden === true));
  root.addEventListener('keydown', (event) => {
    if (!(event instanceof KeyboardEvent) || event.key !== 'Escape' || event.defaultPrevented || inspector.hidden)
      return;
    event.stopPropagation();
    show(false);
    button.focus();
  });

  // A script in the head runs before there is a body.
  (document.body ?? document.documentElement).append(host);
  return () => host.remove();
}
