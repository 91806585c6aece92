/** `<tabring-badge>`. Invariant: it cuts no text, and a notice that would change its height floats above the page. */
import { html, nothing, type PropertyValues } from 'lit';
import { keyed } from 'lit/directives/keyed.js';
import { takeFailure } from '../../src/api/failed-opening.ts';
import { isInvitationSkipped, setInvitationSkipped } from '../../src/api/followed-link.ts';
import { formatInvitation, goToLogin, openSync, pageRooms } from '../../src/index.ts';
import { forElementsOf, outdatedOf } from '../../src/store/internals.ts';
import { PageUpdate } from '../room-parts/page-update.ts';
import type { BadgeElement, ShownTransfer } from './api.ts';
import { Drafts } from './drafts.ts';
import type { TextName } from './english.ts';
import { icon } from './icons.ts';
import { lostValues } from './lost-edit-view.ts';
import { type Choice, choose, type LostEdit, lostEditsOf } from './lost-edits.ts';
import { failureNotice, type Notice, noticesOf, type Remedy } from './notices.ts';
import { followMenus, menuOf } from './page-menus.ts';
import { RoomElement } from './room-element.ts';
import { StoreReport } from './store-report.ts';
import { badgeStyles } from './styles.ts';
import { statusOf } from './sync-words.ts';

export class Badge extends RoomElement implements BadgeElement {
  static override properties = {
    transfers: { attribute: false },
    labelField: { attribute: false },
    pageErrors: { type: Boolean, attribute: 'page-errors' },
  };
  static override styles = badgeStyles;
  declare transfers: BadgeElement['transfers'];
  declare labelField: BadgeElement['labelField'];
  declare pageErrors: boolean;
  readonly #newVersion = new PageUpdate(this);
  readonly #drafts = new Drafts();
  #isReloading = false;
  #isServerNewer = false;
  #report: StoreReport | undefined;
  #underWay: readonly ShownTransfer[] = [];
  #error: unknown;
  #openingError: unknown;
  /** The cards that the user has put off. They show as a line. */
  readonly #putOff = new Set<TextName>();
  /** A framework may hydrate the badge's children until it gives the badge a store. They stay as they are so long. */
  #ownsOutput = false;
  /** Undefined until the site has moved. */
  #hasOtherRooms: boolean | undefined;

  constructor() {
    super();
    this.pageErrors = false;
  }

  protected listen(store: this['store'], signal: AbortSignal): void {
    const { transfers } = this;
    addEventListener('error', ({ error }) => this.#caught(error), { signal });
    addEventListener('unhandledrejection', ({ reason }) => this.#caught(reason), { signal });
    followMenus(this.refresh, signal);
    this.#drafts.follow(() => Boolean(store && openSync(store).snapshot().saving), signal);
    if (store) {
      forElementsOf(store).copied?.addEventListener('abort', this.refresh, { signal });
      outdatedOf(store).addEventListener('change', () => this.#outdatedChanged(store), { signal });
      this.#outdatedChanged(store);
      addEventListener('input', () => this.#reloadIfCopied(), { signal });
      this.#report = new StoreReport(store, this.refresh, signal);
      if (this.#error === this.#openingError) this.#error = undefined;
      this.#openingError = undefined;
    } else {
      // React's binding takes a store away when it stops.
      if (!this.#report?.hasStopped) this.#report = undefined;
      this.#openingError ??= takeFailure();
      addEventListener('tabring-open-failed', this.#openingFailed, { signal });
    }
    this.#underWay = [];
    const stopTransfers = transfers?.subscribe((underWay) => {
      this.#underWay = underWay;
      this.refresh();
    });
    signal.addEventListener('abort', () => stopTransfers?.());
  }

  #outdatedChanged(store: object): void {
    if (outdatedOf(store).areOpen) this.#newVersion.askServer();
    this.refresh();
  }

  readonly #openingFailed = (event: Event): void => {
    this.#openingError = takeFailure() ?? Reflect.get(event, 'detail');
    this.refresh();
  };

  #caught(error: unknown): void {
    if (!this.pageErrors || !(error instanceof Error)) return;
    this.#error = error;
    this.refresh();
  }

  get #failure(): unknown {
    return this.#report ? undefined : (this.#openingError ?? this.#error);
  }

  get #status(): string {
    if (this.#report) return statusOf(this.#report.state, this.words);
    return this.words.say(this.#failure ? 'notOpen' : 'opening');
  }

  protected override willUpdate(changed: PropertyValues): void {
    super.willUpdate(changed);
    if (changed.has('transfers')) this.listenAgain();
    this.#ownsOutput ||= Boolean(this.#report ?? this.#failure);
    if (this.#report?.state.movedTo) void this.#lookForOtherRooms();
    this.#fetchPageOfNewerServer();
    this.#reloadIfCopied();
  }

  /** Until the service worker has the new build, a reload shows this page again. */
  #fetchPageOfNewerServer(): void {
    const isNewer = this.#report?.state.server === 'newer';
    if (isNewer && !this.#isServerNewer) this.#newVersion.askServer();
    this.#isServerNewer = isNewer;
  }

  /** A running node cannot change its id, so a copied profile needs a reload. That waits while it would lose the user's work ([ID-21]). */
  #reloadIfCopied(): void {
    const { store } = this;
    if (!store || !forElementsOf(store).copied?.aborted || store.closed.aborted || this.#isReloading) return;
    if (this.#drafts.areThere || this.#report?.state.saving || menuOf(store)?.isOpen) return;
    this.#isReloading = true;
    void this.reloadPage();
  }

  async #lookForOtherRooms(): Promise<void> {
    const menu = menuOf(this.store);
    if (!menu || this.#hasOtherRooms !== undefined) return;
    this.#hasOtherRooms = false;
    const rooms = await pageRooms(menu.name).catch(() => []);
    this.#hasOtherRooms = rooms.some(({ link, isUnused }) => link !== menu.link && !isUnused);
    this.refresh();
  }

  protected override updated(): void {
    // In the top layer, no style of the page can clip a card or cover it.
    if (this.isConnected) this.renderRoot.querySelector<HTMLElement>('[popover]')?.togglePopover?.(true);
    if (!this.#ownsOutput) return;
    // The status is a child of the element. So a page can have it in its HTML, where it shows before any script has loaded.
    const output = this.querySelector('output') ?? this.appendChild(document.createElement('output'));
    // Edits change it often. Screen readers announce only the notices.
    output.setAttribute('aria-live', 'off');
    if (output.textContent !== this.#status) output.textContent = this.#status;
  }

  protected override render() {
    const report = this.#report;
    const lostEdits = lostEditsOf(report?.itemConflicts ?? [], this.labelField);
    if (lostEdits.length === 0) this.#putOff.delete('lostEdit');
    const notices = noticesOf({
      state: report?.state,
      alarms: report?.alarms ?? [],
      isClosed: report?.isClosed ?? false,
      hasNewVersion: this.#newVersion.isThere,
      isOutdated: this.store ? outdatedOf(this.store).areOpen : false,
      hasOtherRooms: this.#hasOtherRooms,
      hasConflict: report?.hasConflict,
      hasLostEdit: lostEdits.length > 0,
      isCopied: this.store ? forElementsOf(this.store).copied?.aborted : false,
      options: this.storeOptions,
    });
    const failure = this.#failure ? failureNotice(this.#failure) : undefined;
    if (failure && this.#putOff.has(failure.text)) notices.push(failure);
    if (notices.length === 0) this.#putOff.clear();
    const alert = failure ? this.#failureCard(failure) : (this.#errorCard() ?? this.#skippedCard());
    const card = alert ? undefined : notices.find(({ weight, text }) => weight !== 'line' && !this.#putOff.has(text));
    const line = notices.find((notice) => notice !== card);
    const isBad = failure || report?.state.stopped || notices.some(({ weight }) => weight === 'serious');
    const hasOutput = this.#ownsOutput || this.querySelector('output')?.textContent === this.#status;
    return html`<div class="row ${menuOf(this.store)?.isOpen ? 'behind-menu' : ''}">
      <div class="lines">
        <div part="status" class=${isBad ? 'bad' : report?.isWell ? 'well' : ''}>
          <span>${hasOutput ? html`<slot></slot>` : this.#status}</span>
        </div>
        <div role="alert">${alert ?? nothing}</div>
        <div aria-live="polite">${card?.text === 'lostEdit' ? this.#lostEditCard(lostEdits) : card && this.#noticeCard(card)}${line ? this.#line(line) : nothing}</div>
        ${this.#progress('up')}${line ? nothing : this.#progress('down')}
      </div>
      ${this.#besideLine(line, !card && !alert)}
    </div>`;
  }

  #failureCard(notice: Notice) {
    if (this.#putOff.has(notice.text)) return undefined;
    const details = html`<details><summary>${this.words.say('details')}</summary><p lang="en">${String(this.#failure)}</p></details>`;
    return this.#noticeCard(notice, details);
  }

  #errorCard() {
    if (!this.#error) return undefined;
    const dismiss = (): void => {
      this.#error = undefined;
    };
    return floating('error', true, this.words.explain(this.#error), this.#button('close', dismiss));
  }

  #skippedCard() {
    if (!isInvitationSkipped()) return undefined;
    const close = this.#button('close', () => setInvitationSkipped(false));
    return floating('skipped', false, this.words.say('skippedInvitation'), close);
  }

  #noticeCard(notice: Notice, details: unknown = nothing) {
    const buttons = [this.#remedies(notice), this.#button('later', () => this.#putOff.add(notice.text)), details];
    return floating([notice.text, notice.additions].join(), notice.weight === 'serious', this.#textOf(notice), buttons);
  }

  /** Shows the first item. The next one follows after the user's choice. */
  #lostEditCard(edits: readonly LostEdit[]) {
    const [edit] = edits;
    if (!edit) return nothing;
    const { say, number } = this.words;
    const choosing = (chosen: readonly LostEdit[], choice: Choice) => () =>
      choose(chosen, choice).catch((error: unknown) => {
        this.#error = error;
        this.refresh();
      });
    const count = number(edits.length);
    const buttons = [
      this.#button('lostTakeBack', choosing([edit], 'own')),
      this.#button('lostAccept', choosing([edit], 'winner')),
      this.#button('later', () => this.#putOff.add('lostEdit')),
      edits.length > 1 ? this.#button('lostAcceptAll', choosing(edits, 'winner'), undefined, { count }) : nothing,
    ];
    const text = edit.title ? say('lostEditOf', { name: edit.title }) : say('lostEdit');
    return floating(`lostEdit ${edit.key}`, false, text, buttons, lostValues(edit, this.words));
  }

  /** The text of a card is too long for a line. */
  #line(notice: Notice) {
    const { weight } = notice;
    const waiting = this.words.say(weight === 'serious' ? 'waitingProblem' : 'waitingNotice');
    return html`<p part="notice" class="inline ${weight}">${weight === 'line' ? this.#textOf(notice) : waiting}</p>`;
  }

  #besideLine(line: Notice | undefined, mayInvite: boolean) {
    if (line && line.weight !== 'line')
      return this.#putOff.has(line.text) ? this.#button('show', () => this.#putOff.delete(line.text)) : nothing;
    if (line?.remedies.length) return this.#remedies(line);
    return mayInvite && this.#report?.isEmpty && !this.storeOptions?.readOnly ? this.#remedy('invite') : nothing;
  }

  #textOf({ text, additions = [] }: Notice): string {
    const { say } = this.words;
    const movedTo = this.#report?.state.movedTo;
    const values = { count: this.#report?.unreadable ?? '', ...(movedTo && { host: new URL(movedTo).host }) };
    return [text, ...additions].map((name) => say(name, values)).join(' ');
  }

  #remedies({ remedies }: Notice) {
    return remedies.map((remedy, at) => this.#remedy(remedy, at === 0 ? 'primary' : undefined));
  }

  #remedy(remedy: Remedy, kind?: 'primary') {
    const press = this.#actionOf(remedy);
    return press ? this.#button(remedy === 'setAside' ? 'decide' : remedy, press, kind) : nothing;
  }

  /** Undefined unless the page has a menu that offers the remedy, or the badge needs none for it. */
  #actionOf(remedy: Remedy): (() => unknown) | undefined {
    const menu = menuOf(this.store);
    if (remedy === 'reload') return () => this.#newVersion.activate().then(() => this.reloadPage());
    if (remedy === 'dismissLoss') return () => this.store && openSync(this.store).dismissLoss();
    if (remedy === 'logIn' || remedy === 'tryAgain') return () => this.leavePage(goToLogin);
    if (remedy !== 'openMoved') return menu?.offers(remedy) ? () => menu.choose(remedy) : undefined;
    return () => {
      const address = new URL(new URL(menu?.link ?? this.#linkWithoutMenu).hash, this.#report?.state.movedTo);
      return this.leavePage(() => location.assign(address));
    };
  }

  /** Another site cannot read the secrets that this one has stored, so the link must have the secret. */
  get #linkWithoutMenu(): string {
    const options = this.storeOptions;
    const lacksSecret = options?.secret && options.room.startsWith('~') && !location.hash.includes('&s=');
    return lacksSecret ? formatInvitation(options, location.href) : location.href;
  }

  #button(text: TextName, press: () => unknown, kind?: 'primary', values?: Record<string, string>) {
    const click = (): void => {
      press();
      this.refresh();
    };
    return keyed(
      text,
      html`<button part=${kind ? `action ${kind}` : 'action'} @click=${click}>${this.words.say(text, values)}</button>`,
    );
  }

  /** One line for all files of a direction. */
  #progress(direction: ShownTransfer['direction']) {
    const all = this.#underWay.filter((transfer) => transfer.direction === direction);
    const [first, ...others] = all;
    if (first === undefined) return nothing;
    const name = (first.file.name || '…') + (others.length > 0 ? ` (+${others.length})` : '');
    const sum = (field: 'loaded' | 'total'): number => all.reduce((bytes, transfer) => bytes + transfer[field], 0);
    return html`<label part="transfer"><span>${this.words.say(direction === 'up' ? 'uploading' : 'downloading', { name })}</span>
      <progress max=${sum('total')} value=${sum('loaded')}></progress></label>`;
  }
}

/** With another `key`, the card appears anew, and so takes no tap that was meant for the earlier one. */
const floating = (key: string, isSerious: boolean, text: string, buttons: unknown, details: unknown = nothing) =>
  keyed(
    key,
    html`<div part="card" popover="manual" class=${isSerious ? 'serious' : ''}>
      <p part="notice">${isSerious ? icon('warning') : nothing}${text}</p>
      ${details}
      <div class="buttons">${buttons}</div>
    </div>`,
  );
