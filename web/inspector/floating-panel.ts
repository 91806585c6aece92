/**
 * A button in a corner of the page, and the inspector in a panel above it. Invariant: the page's layout and styles stay as they are
 * unless the panel is open and docked, or the button stands below the page.
 * The inspector is loaded only when the panel first opens, has to follow faults of the room, or keeps the tab offline.
 */

import { isNotedOffline } from '../../src/browser/offline-note.ts';
import type { Store } from '../../src/index.ts';
import { selfOf } from '../../src/store/internals.ts';
import { Histories } from '../history/histories.ts';
import { ignoreSecondClicks } from '../room-parts/second-clicks.ts';
import { Introductions } from '../state/introductions.ts';
import type { InspectorOptions } from './api.ts';
import { dock, makeRoom } from './dock.ts';
import { adoptStyles } from './element.ts';
import { freeSpot, spacing } from './free-spot.ts';
import { savedState, saveState } from './saved-state.ts';

const placeAttribute = 'data-tabring-inspector';
/** In ms. No event reports that a control of the page has moved. */
const lookMs = 300;

const styles = `
  :host { all: initial !important; display: contents !important; color-scheme: inherit !important; }
  * { box-sizing: border-box; }
  .panel {
    position: fixed; z-index: 2147483647; inset: ${spacing.edge}px ${spacing.edge}px calc(${spacing.edge}px + var(--spot) * ${spacing.spot}px) auto;
    width: min(560px, 100% - 32px);
    display: flex; flex-direction: column-reverse; gap: 8px; direction: ltr; pointer-events: none;
  }
  .panel[data-below] { position: static; clear: both; grid-column: 1 / -1; width: auto; padding-block: 16px; }
  .buttons { display: flex; flex-direction: row-reverse; gap: 8px; }
  button, tabring-inspector { pointer-events: auto; }
  button {
    display: flex; align-items: center; gap: 8px; height: 44px; padding: 0 16px;
    border: 1px solid #78827b; border-radius: 22px; background: #1b1e1c; color: #eceeec; box-shadow: 0 2px 10px rgb(0 0 0 / 25%);
    font: 550 14px system-ui, sans-serif; cursor: pointer;
  }
  button[hidden] { display: none; }
  button[aria-expanded]::before {
    content: ''; flex: none; width: 20px; height: 20px; margin-left: -4px; box-sizing: border-box; border: 4px solid; border-radius: 50%;
    border-color: #e67339 #7bd3ae #7bd3ae #3280dd; rotate: 20deg;
  }
  button:hover { background: #303532; }
  button:focus-visible { outline: 3px solid #12684f; outline-offset: 2px; box-shadow: 0 0 0 2px #fff; }
  button[data-cut] { background: #f1c063; color: #1d211f; }
  button[data-cut]::before { border-color: currentColor transparent; }
  /* The button may be out of sight, below the page. */
  .cut { position: fixed; z-index: 2147483646; inset: 0; border: 3px solid #f1c063; pointer-events: none; }
  .cut::before {
    content: attr(data-text); display: block; width: fit-content; margin: auto; padding: 0 12px 3px; border-radius: 0 0 8px 8px;
    background: #f1c063; color: #1d211f; font: 600 12px system-ui, sans-serif;
  }
  tabring-inspector {
    flex: 0 1 800px; min-height: 0;
    overflow: auto; overscroll-behavior: contain; border-radius: 16px; box-shadow: 0 8px 40px rgb(0 0 0 / 28%);
  }
  @media (max-width: 480px) { .panel[data-open] { right: 8px; width: calc(100% - 16px); } }

  /* The place of a docked panel is counted from the page's root element, which ends where the panel begins. */
  .panel[data-docked] { inset: 0 auto 0 100%; width: ${dock.width}; gap: 6px; padding: 6px; background: rgb(127 127 127 / 22%); pointer-events: auto; }
  [data-docked] tabring-inspector { flex: 1 1 0; box-shadow: none; }
  [data-docked] button:not(:focus-visible) { box-shadow: none; }
  @media ${dock.isNarrow} { .panel[data-docked] { inset: 100% 0 auto; width: auto; height: ${dock.height}; } }
  @media print { .panel, .cut { display: none; } }
`;

/** The buttons of several stores stand above each other. */
function freePlace(): number {
  const taken = [...document.querySelectorAll(`[${placeAttribute}]`)].map((host) => host.getAttribute(placeAttribute));
  let place = 0;
  while (taken.includes(String(place))) place += 1;
  return place;
}

/** Returns a function that removes the button and the panel. */
export function addFloatingPanel(store: Store<unknown>, options: InspectorOptions): () => void {
  const place = freePlace();
  const host = document.createElement('div');
  host.setAttribute(placeAttribute, String(place));
  const root = host.attachShadow({ mode: 'open' });
  adoptStyles(root, styles);
  ignoreSecondClicks(root);

  const button = document.createElement('button');
  const cutFrame = Object.assign(document.createElement('div'), { className: 'cut', ariaHidden: 'true' });
  const showCut = (isCut: boolean): void => {
    const state = isNotedOffline(selfOf(store)) ? 'offline' : 'cut off';
    button.textContent = isCut ? `Tabring inspector: ${state}` : 'Tabring inspector';
    button.toggleAttribute('data-cut', isCut);
    cutFrame.setAttribute('data-text', `Tabring: ${state}`);
    cutFrame.hidden = !isCut;
  };
  const wasOffline = isNotedOffline(selfOf(store));
  showCut(wasOffline);
  const docker = document.createElement('button');
  const buttons = Object.assign(document.createElement('div'), { className: 'buttons' });
  const panel = Object.assign(document.createElement('div'), { className: 'panel', lang: 'en' });
  buttons.append(button, docker);
  panel.append(buttons);
  root.append(cutFrame, panel);

  const inspector = document.createElement('tabring-inspector');
  inspector.store = store;
  inspector.roomFaults = options.roomFaults === true;
  // A tab that is cut off must not look normal while its panel is closed.
  inspector.shadowRoot?.addEventListener('cut', (event) => showCut(event instanceof CustomEvent && event.detail));

  const avoidControls = (): void => {
    const isOpen = panel.toggleAttribute('data-open', !inspector.hidden);
    const spot = isOpen ? place : freeSpot(host, button.getBoundingClientRect(), place);
    panel.toggleAttribute('data-below', spot === undefined);
    panel.style.setProperty('--spot', String(spot ?? place));
  };
  // The button stays while it is pressed.
  const looking = setInterval(() => document.hidden || button.matches(':active') || avoidControls(), lookMs);

  const saved = savedState(`panel/${place}`, { isOpen: options.open === true, docks: options.dock === true });
  let { docks } = saved;
  let giveBack: (() => void) | undefined;
  const show = (isOpen: boolean): void => {
    button.ariaExpanded = String(isOpen);
    docker.textContent = docks ? 'Undock' : 'Dock';
    docker.hidden = !isOpen;
    inspector.hidden = !isOpen;
    if ((isOpen || wasOffline || inspector.roomFaults) && !inspector.parentNode) panel.append(inspector);
    giveBack?.();
    giveBack = panel.toggleAttribute('data-docked', isOpen && docks) ? makeRoom() : undefined;
    avoidControls();
  };
  const choose = (isOpen: boolean): void => {
    saveState(`panel/${place}`, { isOpen, docks });
    show(isOpen);
  };
  show(saved.isOpen);
  docker.addEventListener('click', () => {
    docks = !docks;
    choose(true);
  });
  button.addEventListener('click', () => choose(inspector.hidden === true));
  root.addEventListener('keydown', (event) => {
    if (!(event instanceof KeyboardEvent) || event.key !== 'Escape' || event.defaultPrevented || inspector.hidden)
      return;
    event.stopPropagation();
    choose(false);
    button.focus();
  });

  // A script in the head runs before there is a body.
  (document.body ?? document.documentElement).append(host);
  avoidControls();
  const mounted = new AbortController();
  Introductions.of(store, mounted.signal);
  Histories.of(store, mounted.signal);
  return () => {
    mounted.abort();
    clearInterval(looking);
    show(false);
    host.remove();
  };
}
