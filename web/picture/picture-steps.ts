/**
 * The buttons of a story that is told step by step: back, next, and, if the story can be played, play and slower. While the focus is
 * within them, arrow keys turn, too. Invariant: they hold no step; the parent changes it at the event `turn`.
 *
 *   <tb-steps .isFirst=${…} .isLast=${…} @turn=${…}></tb-steps>
 */
import { msg, updateWhenLocaleChanges } from '@lit/localize';
import { css, html, LitElement, nothing } from 'lit';
import { base, controls } from '../theme/shared.ts';

export type Turn = 1 | -1;

export class Steps extends LitElement {
  static override properties = {
    isFirst: { attribute: false },
    isLast: { attribute: false },
    isPlaying: { attribute: false },
    isSlow: { attribute: false },
    isSmall: { attribute: false },
  };
  /** Whether this is the first step, or the last. A story that begins again has no last step. */
  declare isFirst: boolean;
  declare isLast: boolean;
  /** Undefined: the story cannot be played. The parent toggles these two at the events `play` and `slower`. */
  declare isPlaying: boolean | undefined;
  declare isSlow: boolean;
  declare isSmall: boolean;

  static override styles = [
    base,
    controls,
    css`
      :host { display: contents; }
      button.small { min-block-size: var(--compact, 44px); padding-inline: 6px; font-size: 0.8125rem; white-space: nowrap; }
      [aria-disabled='true'] { opacity: 0.45; cursor: default; }
      [aria-pressed='true'] { background: var(--accent-soft); border-color: var(--accent); }
      .small[aria-pressed='true'] { border-color: transparent; }
      @media (max-width: 480px) { button { padding-inline: 12px; } }
    `,
  ];

  constructor() {
    super();
    this.isFirst = false;
    this.isLast = false;
    this.isSlow = false;
    this.isSmall = false;
    updateWhenLocaleChanges(this);
    this.addEventListener('keydown', (event) => {
      const turn = turnOf(event);
      if (turn === undefined) return;
      event.preventDefault();
      this.#turn(turn);
    });
  }

  #turn(by: Turn): void {
    if (by === 1 ? this.isLast : this.isFirst) return;
    this.dispatchEvent(new CustomEvent('turn', { detail: by }));
  }

  #say(name: 'play' | 'slower'): void {
    this.dispatchEvent(new CustomEvent(name));
  }

  protected override render() {
    const { isFirst, isLast, isPlaying, isSlow, isSmall } = this;
    const look = isSmall ? 'plain small' : '';
    return html`<button class=${look} data-repeats aria-disabled=${isFirst} @click=${() => this.#turn(-1)}>${msg('Back')}</button>
      <button class=${look || (isLast ? '' : 'primary')} data-repeats aria-disabled=${isLast} @click=${() => this.#turn(1)}>${msg('Next')}</button>
      ${
        isPlaying === undefined
          ? nothing
          : html`<button class=${look} @click=${() => this.#say('play')}><span class="steady" data-other=${isPlaying ? msg('Play') : msg('Pause')}>${isPlaying ? msg('Pause') : msg('Play')}</span></button>
            <button class=${look} aria-pressed=${isSlow} @click=${() => this.#say('slower')}>${msg('Slower')}</button>`
      }`;
  }
}

/** The direction of an arrow key; undefined for all other keys, and if another element has used the key. */
export function turnOf({ key, defaultPrevented, altKey, ctrlKey, metaKey, shiftKey }: KeyboardEvent): Turn | undefined {
  if (defaultPrevented || altKey || ctrlKey || metaKey || shiftKey) return undefined;
  return key === 'ArrowRight' ? 1 : key === 'ArrowLeft' ? -1 : undefined;
}

customElements.define('tb-steps', Steps);
