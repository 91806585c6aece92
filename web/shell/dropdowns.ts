/**
 * `<details class="dropdown">` opens over the page, so that nothing below it moves. It closes on Escape, after a press on one of its
 * links, when the user presses anything outside of it, and when Tab leads out of it.
 */
import { css, type LitElement, type ReactiveController } from 'lit';

export class Dropdowns implements ReactiveController {
  readonly #host: LitElement;
  #listening = new AbortController();
  /** The dropdown that had the focus when Tab went down. */
  #tabbedIn: HTMLDetailsElement | undefined;

  constructor(host: LitElement) {
    this.#host = host;
    host.addController(this);
  }

  hostConnected(): void {
    this.#listening = new AbortController();
    const { signal } = this.#listening;
    document.addEventListener('pointerdown', this.#closeOthers, { signal });
    document.addEventListener('keydown', this.#escape, { signal });
    document.addEventListener('keydown', this.#beginTab, { signal });
    document.addEventListener('keyup', this.#endTab, { signal });
    this.#host.renderRoot.addEventListener('click', this.#leave, { signal });
  }

  hostDisconnected(): void {
    this.#listening.abort();
  }

  get #open(): HTMLDetailsElement[] {
    return [...this.#host.renderRoot.querySelectorAll<HTMLDetailsElement>('details.dropdown[open]')];
  }

  readonly #closeOthers = (event: Event): void => {
    for (const details of this.#open) if (!event.composedPath().includes(details)) details.open = false;
  };

  readonly #beginTab = (event: KeyboardEvent): void => {
    if (event.key === 'Tab') this.#tabbedIn ??= this.#open.find((details) => event.composedPath().includes(details));
  };

  readonly #endTab = (event: KeyboardEvent): void => {
    if (event.key !== 'Tab') return;
    if (this.#tabbedIn) this.#closeOthers(event);
    this.#tabbedIn = undefined;
  };

  readonly #escape = (event: KeyboardEvent): void => {
    if (event.key !== 'Escape') return;
    for (const details of this.#open) {
      if (event.composedPath().includes(details)) details.querySelector('summary')?.focus();
      details.open = false;
    }
  };

  readonly #leave = (event: Event): void => {
    if (!event.composedPath().some((target) => target instanceof HTMLAnchorElement)) return;
    for (const details of this.#open) details.open = false;
  };
}

/** The nearest positioned ancestor of a dropdown decides where its panel is. */
export const dropdownStyles = css`
  .dropdown > summary { display: flex; align-items: center; gap: 8px; min-block-size: 44px; border-radius: 10px; list-style: none; cursor: pointer; }
  .dropdown > summary::-webkit-details-marker { display: none; }
  .dropdown > summary::after {
    content: ''; flex: none; inline-size: 7px; block-size: 7px; margin: -4px 4px 0 2px;
    border: solid var(--ink-soft); border-width: 0 1.5px 1.5px 0; rotate: 45deg;
  }
  .dropdown[open] > summary::after { margin-block-start: 4px; rotate: 225deg; }
  .dropdown > summary:hover { background: var(--sunken); }
  .dropdown > .panel {
    position: absolute; inset-block-start: calc(100% + 4px); z-index: 3; display: grid; grid-template-columns: minmax(0, 1fr); gap: 12px; padding: 16px;
    border: 1px solid var(--line-strong); border-radius: var(--radius); background: var(--card); box-shadow: var(--shadow); overflow-wrap: anywhere;
  }
  .dropdown:not([open]) > .panel { display: none; }
`;
