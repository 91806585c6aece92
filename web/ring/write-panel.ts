/** The life of a write: the last one of the chosen key, step by step, and the latest writes of all keys to choose from. */
import { msg, str, updateWhenLocaleChanges } from '@lit/localize';
import { css, html, LitElement, nothing, type PropertyValues } from 'lit';
import { repeat } from 'lit/directives/repeat.js';
import { dotName } from '../../src/core/ids.ts';
import type { Placement } from '../../src/index.ts';
import { announce } from '../shell/announce.ts';
import { base, controls } from '../theme/shared.ts';
import { explained } from '../words/errors.ts';
import { milliseconds, shortened, timeOfDay } from '../words/words.ts';
import type { Inspected } from './inspected.ts';
import { oneAtATime } from './one-at-a-time.ts';
import type { Commit } from './room-digests.ts';
import { type SeenWrite, writesIn } from './seen-writes.ts';
import { verbatim } from './stored-values.ts';
import { type Timeline, timelineOf } from './timeline.ts';
import type { TimelineMoment, TimelinePlayer } from './timeline-player.ts';
import './timeline-player.ts';

const mostWrites = 5;

export class WritePanel extends LitElement {
  static override properties = {
    session: { attribute: false },
    keyName: { attribute: false },
    placement: { attribute: false },
    isOwn: { attribute: false },
    commits: { attribute: false },
    chosen: { state: true },
    step: { state: true },
    unfit: { state: true },
    problem: { state: true },
  };
  declare session: Inspected;
  declare keyName: string | undefined;
  declare placement: Placement | undefined;
  /** Whether the last write by this tab is shown, rather than the last one by any tab. The parent ends that at `choose-any`. */
  declare isOwn: boolean;
  declare commits: readonly Commit[];
  /** A write that stays shown, although the key is written again. */
  declare chosen: Pick<SeenWrite, 'id' | 'key'> | undefined;
  /** The step that the picture shows. */
  declare step: number;
  /** Why the key's versions cannot be saved again. */
  declare unfit: string | undefined;
  declare problem: string | undefined;
  #timeline: Timeline | undefined;
  #seen: readonly SeenWrite[] = [];
  /** The key's last write. The next one outdates `unfit`. */
  #last: SeenWrite['id'] | undefined;

  static override styles = [
    base,
    controls,
    css`
      :host, section { display: grid; grid-template-columns: minmax(0, 1fr); gap: 10px; }
      :host { gap: 20px; }
      h2 { font-size: 0.875rem; color: var(--ink-soft); }
      ol { display: grid; gap: 2px; font-size: 0.875rem; }
      ol li { display: grid; grid-template-columns: 4.2rem minmax(0, 1fr); gap: 10px; padding: 3px 6px; border-radius: 6px; overflow-wrap: anywhere; }
      ol span { justify-self: end; white-space: nowrap; color: var(--ink-soft); }
      [aria-current='step'], ul button[aria-pressed='true'] { background: var(--accent-soft); }
      .outcome { font-weight: 650; }
      ul button { justify-content: start; gap: 12px; inline-size: 100%; min-block-size: var(--compact, 44px); padding: 0 6px; border: 0; border-radius: 6px; background: none; font-size: 0.8125rem; font-weight: 400; }
      ul bdi { overflow: hidden; text-overflow: ellipsis; white-space: nowrap; }
      .key { flex: 1 0 35%; inline-size: 0; text-align: start; font-weight: 600; }
    `,
  ];

  constructor() {
    super();
    this.step = 0;
    updateWhenLocaleChanges(this);
  }

  protected override willUpdate(changed: PropertyValues<this>): void {
    if (changed.has('keyName')) this.problem = undefined;
    if (changed.size === 1 && changed.has('step')) return;
    const { keyName, chosen, session } = this;
    const { eventLog, histories, model, names, view } = session;
    this.#seen = writesIn(eventLog.events, {
      writerOf: model.writerOf,
      isTombstone: (key, dot) =>
        histories.get(key)?.versions.some((version) => version.isTombstone && dotName(version.dot) === dot) === true,
    });
    const ofKey = this.#seen.filter(({ key }) => key === keyName);
    const last = ofKey.at(-1)?.id;
    if (changed.has('keyName') || last !== this.#last) this.unfit = undefined;
    this.#last = last;
    const shown =
      ofKey.find(({ id }) => id === chosen?.id) ?? ofKey.findLast(({ first }) => !this.isOwn || first.kind === 'asked');
    const isOwner = this.placement?.walk.some(({ node, role }) => node === view.self.id && role === 'primary') === true;
    this.#timeline = shown && timelineOf(shown, { names, isOwner }, this.commits);
  }

  /** Stops the replay at this moment. */
  hold(): void {
    this.renderRoot.querySelector<TimelinePlayer>('tb-life')?.hold();
  }

  readonly #move = ({ detail }: CustomEvent<TimelineMoment>): void => {
    this.step = detail.step;
    this.dispatchEvent(new CustomEvent('moment', { detail }));
  };

  #choose(write: SeenWrite): void {
    this.chosen = write;
    this.dispatchEvent(new CustomEvent('choose-key', { detail: write.key }));
  }

  readonly #watchAny = (): void => {
    this.chosen = undefined;
    this.dispatchEvent(new CustomEvent('choose-any'));
  };

  /** Writes the same value with the context that was read, so only the version changes. */
  readonly #again = oneAtATime(async () => {
    const { session, keyName } = this;
    if (!keyName) return;
    this.unfit = undefined;
    this.problem = undefined;
    this.chosen = undefined;
    const store = verbatim(session);
    try {
      const { values, context } = await store.get(keyName);
      if (values.length === 1) await store.put(keyName, values[0], { context });
      else if (values.length === 0) this.unfit = msg('Nothing is stored under this key yet.');
      else this.unfit = msg('This key has several versions: choose one of them first.');
    } catch (error) {
      this.problem = `${msg('Your change was not saved.')} ${explained(error)}`;
    }
    if (this.#remark) announce(this, this.#remark);
  });

  get #remark(): string | undefined {
    return this.unfit ?? this.problem;
  }

  protected override render() {
    const writes = this.#seen.slice(-mostWrites).toReversed();
    const hasOthers = writes.some(({ id }) => id !== this.#timeline?.id);
    if (!this.keyName && !hasOthers)
      return html`<p class="small soft">${msg('Writes appear here as this tab makes or receives them.')}</p>`;
    return html`${this.keyName ? this.#life() : nothing}${hasOthers ? this.#writes(writes) : nothing}`;
  }

  #life() {
    const timeline = this.#timeline;
    const isFixed = this.isOwn || this.chosen?.key === this.keyName;
    return html`<section>
      <tb-life .timeline=${timeline} ?hidden=${!timeline} @moment=${this.#move}></tb-life>
      ${timeline ? this.#steps(timeline) : html`<p class="small soft">${msg('This tab has not seen a change of this key yet.')}</p>`}
      <div class="row">
        <button class="compact" @click=${this.#again}>${msg('Save it again')}</button>
        ${isFixed ? html`<button class="plain compact" @click=${this.#watchAny}>${msg('Watch the last change by any tab')}</button>` : nothing}
      </div>
      ${this.#remark ? html`<p class="small">${this.#remark}</p>` : nothing}
    </section>`;
  }

  #steps({ steps }: Timeline) {
    return html`<ol data-testid="life">${steps.map(
      ({ ms, text, isOutcome }, at) =>
        html`<li class=${isOutcome ? 'outcome' : ''} aria-current=${at === this.step ? 'step' : nothing}><span>${milliseconds(ms)}</span>${text}</li>`,
    )}</ol>`;
  }

  #writes(writes: readonly SeenWrite[]) {
    return html`<section>
      <h2 id="writes">${msg('The latest writes')}</h2>
      <ul data-testid="writes" aria-labelledby="writes">${repeat(
        writes,
        ({ id }) => id,
        (write) => html`<li><button aria-pressed=${write.id === this.#timeline?.id} @click=${() => this.#choose(write)}>
          <span class="soft">${timeOfDay(performance.timeOrigin + write.first.at)}</span>
          <bdi class="key mono">${shortened(write.key)}</bdi> <bdi class="soft">${this.#byline(write)}</bdi>
        </button></li>`,
      )}</ul>
    </section>`;
  }

  #byline({ writer, isDelete }: SeenWrite): string {
    const name = writer === undefined ? msg('another tab') : this.session.names(writer).name;
    return isDelete ? msg(str`deleted by ${name}`) : name;
  }
}

customElements.define('tb-write', WritePanel);
