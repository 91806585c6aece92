/** Invites more tabs: a link to open, to copy, and to scan. */
import { msg, updateWhenLocaleChanges } from '@lit/localize';
import { css, html, LitElement, nothing } from 'lit';
import { isLoopback, qrCode, qrStyles } from '../room-parts/qr-code.ts';
import { icon } from '../theme/icons.ts';
import { withWholeOptions } from '../theme/options.ts';
import { base, controls } from '../theme/shared.ts';
import { announce } from './announce.ts';

const copiedMs = 2000;

const startCommand = html`<span class="mono">${withWholeOptions('HOST=0.0.0.0 npm start -- --https')}</span>`;

export class Invite extends LitElement {
  static override properties = {
    link: {},
    replace: { attribute: false },
    copied: { state: true },
    isShown: { state: true },
    replacing: { state: true },
  };
  /** The address that opens the room's cart. */
  declare link: string;
  /** Replaces the link; undefined if the room has no secret, or this tab may not. */
  declare replace: (() => Promise<unknown>) | undefined;
  declare copied: boolean;
  declare isShown: boolean;
  declare replacing: 'no' | 'now' | 'done' | 'failed';

  static override styles = [
    base,
    controls,
    qrStyles,
    css`
      :host { flex: none; }
      .ways { flex-wrap: nowrap; gap: 6px; white-space: nowrap; }
      .ways :is(.button, button) { min-block-size: var(--compact); padding-inline: 10px; font-size: 0.875rem; }
      /* In a narrow window, the dialog has the two ways that do not fit into the status line. */
      .narrow { display: none; }
      @media (max-width: 56em) {
        .ways .wide { display: none; }
        .narrow { display: flex; justify-content: center; }
        .ways button { border-color: transparent; background: none; font-size: 1.0625rem; }
      }
      dialog { border: 1px solid var(--line); border-radius: 20px; padding: 28px; background: var(--card); color: var(--ink); max-inline-size: min(400px, calc(100vw - 32px)); }
      dialog::backdrop { background: rgb(0 0 0 / 45%); }
      .content { display: grid; gap: 16px; justify-items: center; text-align: center; }
      .link { overflow-wrap: anywhere; }
      details > :not(summary) { margin-block: 12px 0; }
    `,
  ];

  constructor() {
    super();
    this.link = '';
    this.copied = false;
    this.isShown = false;
    this.replacing = 'no';
    updateWhenLocaleChanges(this);
  }

  readonly #copy = async (): Promise<void> => {
    try {
      await navigator.clipboard.writeText(this.link);
      this.copied = true;
      announce(this, msg('Link copied.'));
      setTimeout(() => {
        this.copied = false;
      }, copiedMs);
    } catch {
      // If there is no clipboard, the dialog shows the link to copy by hand.
      await this.#show();
    }
  };

  readonly #show = async (): Promise<void> => {
    this.isShown = true;
    this.replacing = 'no';
    await this.updateComplete;
    this.renderRoot.querySelector('dialog')?.showModal();
  };

  readonly #close = (): void => this.renderRoot.querySelector('dialog')?.close();

  readonly #replaceLink = async (): Promise<void> => {
    this.replacing = 'now';
    try {
      await this.replace?.();
      this.replacing = 'done';
    } catch {
      this.replacing = 'failed';
    }
    announce(this, replaced()[this.replacing]);
  };

  protected override render() {
    const { link, isShown, replacing } = this;
    const isHereOnly = isLoopback(link);
    const ways = html`<a class="button wide" href=${link} target="_blank" rel="noopener">${icon('tab')} ${msg('Open another tab')}</a>
      <button class="wide" @click=${this.#copy}>${icon('share')} <span class="steady" data-other=${this.copied ? msg('Copy link') : msg('Copied')}>${this.copied ? msg('Copied') : msg('Copy link')}</span></button>`;
    return html`<div class="row ways">
        ${ways}
        <button @click=${this.#show} aria-label=${isHereOnly ? msg('More about this link') : msg('QR code')}>
          <span class="wide">${isHereOnly ? '…' : 'QR'}</span><span class="narrow">${icon('tab')}</span>
        </button>
      </div>
      <dialog aria-labelledby="invite-heading">
        ${
          isShown
            ? html`<div class="content">
                <h2 id="invite-heading">${isHereOnly ? msg('The link to this room') : msg('Join from another device')}</h2>
                ${isHereOnly ? nothing : qrCode(link, msg('QR code of the link'))}
                <p class="mono link" data-testid="invite-link">${link}</p>
                <div class="row narrow">${ways}</div>
                ${isHereOnly ? html`<p class="notice warn small"><span>${msg(html`Only this computer can open the link. To let other devices join, start the server with ${startCommand}.`)}</span></p>` : nothing}
                ${
                  this.replace
                    ? html`<details>
                        <summary>${msg('Has this link reached the wrong people?')}</summary>
                        <p class="small">${msg('Replace it: the old link then no longer opens this room. Open tabs stay connected. Everybody else needs the new link.')}</p>
                        <button ?disabled=${replacing === 'now'} @click=${this.#replaceLink}>${msg('Replace the link')}</button>
                        <p class="small" data-testid="replaced">${replaced()[replacing]}</p>
                      </details>`
                    : nothing
                }
                <button @click=${this.#close}>${msg('Close')}</button>
              </div>`
            : nothing
        }
      </dialog>`;
  }
}

const replaced = () => ({
  no: '',
  now: msg('Sending the new link to the other tabs…'),
  done: msg('Done: this is the new link.'),
  failed: msg('The link was not replaced. Check your connection, reload the page and try again.'),
});

customElements.define('tb-invite', Invite);
