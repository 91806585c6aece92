/**
 * The list of lessons, and the lesson that the address names. The goal that a reader takes up stays visible on the pages of the
 * room.
 */
import { msg, str, updateWhenLocaleChanges } from '@lit/localize';
import { css, html, LitElement, nothing, type PropertyValues } from 'lit';
import { lessons } from '../../sim/lessons/lessons.ts';
import { invitationTo } from '../routes/room-secrets.ts';
import { formatRoute, type Route } from '../routes/router.ts';
import type { OpenSession, RoomSession } from '../state/room-controller.ts';
import { base, controls } from '../theme/shared.ts';
import { translate } from '../words/language.ts';
import { shortened } from '../words/words.ts';
import { GoalWatch } from './goal-watch.ts';
import { type Goal, goals } from './goals.ts';
import { techniqueOf } from './lesson.ts';
import { goalCard, goalStrip, ownTabsStyles } from './own-tabs.ts';

export class Learn extends LitElement {
  static override properties = {
    route: { attribute: false },
    session: { attribute: false },
    keyName: { attribute: false },
    lesson: { state: true },
    step: { state: true },
    answered: { state: true },
  };
  declare route: Route;
  /** The session of the reader's own room; undefined while there is no room. */
  declare session: RoomSession | undefined;
  /** The key of the cart in that room. */
  declare keyName: string;
  /** The name of the lesson that was opened last. */
  declare lesson: string | undefined;
  /** From 1, as in the address. */
  declare step: number;
  /** The names of the lessons whose question was answered: these offer the next lesson. */
  declare answered: ReadonlySet<string>;
  readonly #watch = new GoalWatch(this);
  /** The address at which the goal was taken up. */
  #origin = '';

  static override styles = [
    base,
    controls,
    ownTabsStyles,
    css`
      :host { display: grid; gap: 16px; }
      .intro { display: grid; gap: 8px; max-inline-size: 60ch; }
      .list { display: grid; grid-template-columns: repeat(auto-fill, minmax(min(100%, 340px), 1fr)); gap: 16px; }
      .list a { display: grid; gap: 6px; align-content: start; block-size: 100%; color: inherit; text-decoration: none; }
      .list a:hover { border-color: var(--accent); }
      .list h2 { color: var(--accent); }
      header { display: flex; flex-wrap: wrap; align-items: center; justify-content: space-between; gap: 8px 24px; }
      header h1 { font-size: 1.5rem; }
      @media (max-width: 480px) { header { row-gap: 0; } header h1 { font-size: 1.125rem; } }
      nav { display: grid; grid-auto-flow: column; grid-auto-columns: minmax(0, 44px); }
      nav a { display: grid; place-items: center; block-size: 44px; border-radius: 22px; color: var(--ink-soft); text-decoration: none; font-weight: 600; }
      nav a:hover { background: var(--sunken); }
      nav a[aria-current='page'] { background: var(--accent); color: var(--on-accent); }
    `,
  ];

  constructor() {
    super();
    this.route = { page: 'learn' };
    this.keyName = '';
    this.step = 1;
    this.answered = new Set();
    updateWhenLocaleChanges(this);
  }

  get room(): OpenSession | undefined {
    return this.session?.state === 'open' ? this.session : undefined;
  }

  protected override willUpdate(changed: PropertyValues<this>): void {
    if (!changed.has('route') || this.route.page !== 'learn') return;
    this.lesson = this.route.lesson;
    this.step = this.route.step ?? 1;
  }

  /** Puts the step into the address; Back still leads out of the lesson. */
  readonly #go = ({ detail }: CustomEvent<number>): void => {
    this.step = detail + 1;
    if (this.lesson)
      history.replaceState(null, '', formatRoute({ page: 'learn', lesson: this.lesson, step: this.step }));
  };

  readonly #goOn = (): void => {
    if (this.lesson) this.answered = new Set([...this.answered, this.lesson]);
  };

  /** Called before the browser follows the link. */
  #pursue(goal: Goal): void {
    this.#origin = formatRoute({ page: 'learn', ...(this.lesson && { lesson: this.lesson }), step: this.step });
    this.#watch.pursue(goal);
  }

  #standing(goal: Goal) {
    const { room } = this;
    const tabs = room?.helpers ? 1 : room?.model.open.count;
    return { isReached: this.#watch.reached.has(goal), tabs };
  }

  #card(goal: Goal | undefined) {
    if (!goal) return nothing;
    const { room, keyName } = this;
    const place = room ? invitationTo({ page: 'ring', room: room.room, key: keyName }) : formatRoute({ page: 'home' });
    const way = html`<a class="button" href=${place} @click=${() => this.#pursue(goal)}>${room ? msg('Do it in your room') : msg('Do it in a room of your own')}</a>`;
    return goalCard(goal, this.#standing(goal), way);
  }

  #strip() {
    const { goal } = this.#watch;
    if (!goal) return nothing;
    const ways = html`<a class="button compact" href=${this.#origin}>${msg('Back to the lesson')}</a>
      <button class="plain compact" @click=${() => this.#watch.pursue(undefined)}>${msg('Close')}</button>`;
    return goalStrip(goal, this.#standing(goal), ways);
  }

  protected override render() {
    if (this.route.page !== 'learn') return this.#strip();
    const at = lessons.findIndex(({ name }) => name === this.lesson);
    const lesson = lessons[at];
    if (!lesson) return this.#list();
    return html`<header>
        <h1>${translate(lesson.title)}</h1>
        <nav aria-label=${msg('Lessons')}>
          ${lessons.map(
            ({ name, title }, other) =>
              html`<a href=${formatRoute({ page: 'learn', lesson: name })} aria-current=${other === at ? 'page' : 'false'} aria-label=${msg(str`Lesson ${other + 1}: ${translate(title)}`)} title=${translate(title)}>${other + 1}</a>`,
          )}
        </nav>
      </header>
      <tb-lesson .lesson=${lesson} .next=${this.answered.has(lesson.name) ? lessons[at + 1] : undefined} .step=${this.step - 1}
        @step=${this.#go} @solved=${this.#goOn}>${this.#card(goals[lesson.name])}</tb-lesson>`;
  }

  #list() {
    return html`<div class="intro">
        <h1>${msg(str`How it works, in ${lessons.length} lessons`)}</h1>
        <p class="soft">${msg('Five simulated tabs run in this page, with the same code as real ones. You see what they really send and store.')}</p>
        ${this.lesson ? html`<p role="alert">${msg(str`There is no lesson “${shortened(this.lesson, 40)}”: choose one of these.`)}</p>` : ''}
      </div>
      <ol class="list">${lessons.map(
        ({ name, title, about, paper }, at) =>
          html`<li><a class="card" href=${formatRoute({ page: 'learn', lesson: name })}><span class="soft small">${msg(str`Lesson ${at + 1}`)}</span><h2>${translate(title)}</h2><p>${translate(about)}</p>${techniqueOf(paper)}</a></li>`,
      )}</ol>`;
  }
}

customElements.define('tb-learn', Learn);

declare global {
  interface HTMLElementTagNameMap {
    'tb-learn': Learn;
  }
}
