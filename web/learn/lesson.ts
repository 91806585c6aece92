/**
 * A lesson: for each step a sentence, a drawing (the ring, a key's versions or two Merkle trees), the disks and the messages; at its end a
 * question, and the content of this element. The reader plays it, or steps through it in both directions. Invariant: it is a recording, so a step looks the same from either
 * direction.
 */
import { msg, str, updateWhenLocaleChanges } from '@lit/localize';
import { html, LitElement, nothing, type PropertyValues } from 'lit';
import { type Lesson, type LessonStep, type Recording, record } from '../../sim/lessons/recording.ts';
import { type Turn, turnOf } from '../picture/picture-steps.ts';
import { formatRoute } from '../routes/router.ts';
import { base, controls, nodes } from '../theme/shared.ts';
import { shownLanguage, translate } from '../words/language.ts';
import { diskStyles, disks, shares } from './disks.ts';
import { lessonNaming, storyOf } from './lesson-history.ts';
import { treePair, treeStyles } from './tree-pair.ts';
import '../history/history-view.ts';
import { guard } from 'lit/directives/guard.js';
import { lessonStyles } from './lesson-styles.ts';
import { Player } from './player.ts';
import { translateNames } from './story-words.ts';
import { answerText, changedIn, flightsOf, linksOf, marked, momentAt, nodesOf } from './view.ts';
import '../picture/picture.ts';
import './question.ts';

export class LessonPage extends LitElement {
  static override styles = [base, controls, nodes, diskStyles, treeStyles, lessonStyles];
  static override properties = {
    lesson: { attribute: false },
    next: { attribute: false },
    step: { attribute: false },
    recording: { state: true },
    picked: { state: true },
    isSolved: { state: true },
  };
  declare lesson: Lesson | undefined;
  /** The next lesson, once the question of this one was answered. */
  declare next: Lesson | undefined;
  /** From 0; the step after the last one is the question. The parent changes it at the event `step`. */
  declare step: number;
  declare recording: Recording | undefined;
  declare picked: ReadonlySet<string>;
  declare isSolved: boolean;
  readonly #player = new Player(this, () => this.#goTo(this.step + 1));

  constructor() {
    super();
    this.step = 0;
    this.picked = new Set();
    this.isSolved = false;
    updateWhenLocaleChanges(this);
  }

  override connectedCallback(): void {
    super.connectedCallback();
    window.addEventListener('keydown', this.#key);
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    window.removeEventListener('keydown', this.#key);
  }

  protected override willUpdate(changed: PropertyValues<this>): void {
    const { lesson, recording } = this;
    if (changed.has('lesson') && lesson) {
      this.recording = undefined;
      this.picked = new Set();
      this.isSolved = false;
      // Lets the browser paint first: the ring of a lesson takes a moment to grow.
      setTimeout(() => {
        if (this.lesson === lesson) this.recording ??= record(lesson);
      });
    } else if (recording && (changed.has('step') || changed.has('recording'))) {
      const step = Math.min(this.step, lastOf(recording));
      // If the address asks for a step that does not exist, it is corrected.
      if (step < this.step) this.#goTo(step);
      this.step = step;
      this.isSolved = false;
      if (step === lastOf(recording)) this.#player.isPlaying = false;
      this.#player.show(this.#shown(recording), changed.get('step') === step - 1 && step < lastOf(recording));
    }
  }

  #goTo(step: number): void {
    if (!this.recording) return;
    const next = Math.max(0, Math.min(lastOf(this.recording), step));
    if (next !== this.step) this.dispatchEvent(new CustomEvent('step', { detail: next }));
  }

  /** The reader turns the step, which ends playing. */
  #turn(step: number): void {
    if (this.recording) this.#player.stop(this.#shown(this.recording));
    this.#goTo(step);
  }

  readonly #play = (): void => {
    if (!this.recording || this.#player.isPlaying) return this.#turn(this.step);
    this.#player.isPlaying = true;
    this.#goTo(this.step < lastOf(this.recording) ? this.step + 1 : 0);
  };

  /** The ring and the slider use the arrow keys themselves. */
  readonly #key = (event: KeyboardEvent): void => {
    const turn = turnOf(event);
    const [target] = event.composedPath();
    if (turn === undefined || (target instanceof HTMLInputElement && target.type === 'range')) return;
    event.preventDefault();
    this.#turn(this.step + turn);
  };

  /** The reader has chosen a node on the ring, or an answer beside it. */
  readonly #pick = ({ detail }: CustomEvent<string>): void => {
    const { lesson, recording } = this;
    const choices = lesson?.question.choices ?? recording?.cast;
    if (!recording || this.step !== lastOf(recording) || !choices?.includes(detail)) return;
    const picked = new Set(this.picked);
    if (!picked.delete(detail)) picked.add(detail);
    this.picked = picked;
    this.isSolved = false;
    this.#player.show(this.#shown(recording), false);
  };

  /** After the right answer, plays what the question was about. */
  readonly #solve = (): void => {
    if (!this.recording) return;
    this.isSolved = true;
    this.#player.show(this.recording.outcome, true);
  };

  /** At the question, the state after the last step is shown. */
  #shown({ steps, outcome }: Recording): LessonStep {
    return steps[this.step] ?? (this.isSolved ? outcome : steps.at(-1)) ?? outcome;
  }

  protected override render() {
    const { lesson, recording } = this;
    if (!lesson) return nothing;
    if (!recording)
      return html`<p class="card soft" role="status">${msg('Five tabs are starting and connecting…')}</p>`;
    const step = this.#shown(recording);
    const isAsked = this.step === lastOf(recording);
    const isOpen = isAsked && !this.isSolved;
    const drawing = step.trees ? treePair(step.trees) : historyOf(step);
    return html`<div class="lesson">
      <div class="picture card" ?data-grows=${drawing}>${drawing ?? this.#picture(lesson, recording, isOpen)}</div>
      ${isOpen ? nothing : this.#disks(step)}
      <div class="told">
        ${
          isAsked
            ? html`<tb-question .question=${lesson.question} .recording=${recording} .picked=${this.picked} @pick=${this.#pick} @solved=${this.#solve}>${this.#onward()}</tb-question>`
            : html`<p class="sentence" aria-live="polite" data-testid="sentence">${marked(translate(step.text))}</p>`
        }
        ${this.#controls(lastOf(recording))}
        ${techniqueOf(lesson.paper)}
        ${isAsked ? html`<slot></slot>` : nothing}
        ${isOpen ? nothing : this.#said(step)}
        ${isAsked ? rulesOf(lesson) : nothing}
      </div>
    </div>`;
  }

  /** `isOpen`: the question has no right answer yet. */
  #picture({ question }: Lesson, recording: Recording, isOpen: boolean) {
    const step = this.#shown(recording);
    const { now } = this.#player;
    const moment = momentAt(step, now);
    const isSought = isOpen && question.key !== undefined;
    const place = isSought && recording.outcome.key ? { ...recording.outcome.key, walk: [] } : step.key;
    const key = place && { ...place, key: translateNames(place.key) };
    const browsers = [...recording.browsers].map(([node, number]) => [
      node,
      recording.young.has(node) ? msg(str`browser ${number}, new`) : msg(str`browser ${number}`),
    ]);
    const picked = isOpen ? [...this.picked].map((node) => [node, msg('picked')]) : [];
    const notes = Object.fromEntries([...browsers, ...picked]);
    return html`<tb-picture .nodes=${nodesOf(moment, notes)} .owners=${step.owners} .key=${key} .links=${linksOf(moment)}
      .flights=${flightsOf(step.messages)} .now=${now} .everyOwner=${isSought || key === undefined}
      @choose-node=${this.#pick}>${key ? html`<b>${key.key}</b>` : nothing}</tb-picture>`;
  }

  /** Stands beside “Check”, and takes its place as the main button. */
  #onward() {
    if (!this.next) return nothing;
    const href = formatRoute({ page: 'learn', lesson: this.next.name });
    return html`<a class="button ${this.isSolved ? 'primary' : ''}" href=${href}>${msg('Next lesson')}</a>`;
  }

  #controls(last: number) {
    const { isPlaying, isSlow } = this.#player;
    const slide = ({ target }: Event) => target instanceof HTMLInputElement && this.#turn(target.valueAsNumber - 1);
    return html`<div class="controls">
      <tb-steps .isFirst=${this.step === 0} .isLast=${this.step === last} .isPlaying=${isPlaying} .isSlow=${isSlow}
        @turn=${({ detail }: CustomEvent<Turn>) => this.#turn(this.step + detail)} @play=${this.#play} @slower=${() => this.#player.turnSpeed()}></tb-steps>
      <button @click=${() => this.#turn(0)}>${msg('Restart')}</button>
      <label class="where"><span class="hidden-text">${msg('Step')}</span>
        <input type="range" min="1" max=${last + 1} .value=${String(this.step + 1)} @input=${slide} />
        <span class="soft small">${msg(str`${this.step + 1} of ${last + 1}`)}</span></label>
    </div>`;
  }

  #disks(step: LessonStep) {
    const moment = momentAt(step, this.#player.now);
    const news = changedIn(step, moment);
    const held = step.showsShares ? shares(moment, news, step.moments[0]) : disks(moment, news, step.roots);
    return html`<section class="store">${this.#answer(step)}<h2>${msg('On the disks')}</h2>${held}</section>`;
  }

  /** It appears when the messages of its step have been played. */
  #answer({ answer, at }: LessonStep) {
    if (!answer) return nothing;
    return html`<p class="answer" data-testid="answer" ?data-to-come=${this.#player.now < at}>${marked(answerText(answer))}</p>`;
  }

  /** In the words of the transcripts, which exist only in English. */
  #said({ rows }: LessonStep) {
    return html`<details class="said"><summary>${msg('Messages between the tabs')}</summary>
      ${rows.length === 0 ? html`<p class="soft small">${msg('Nothing.')}</p>` : html`<ol lang="en">${rows.map((row) => this.#row(row))}</ol>`}
    </details>`;
  }

  #row(row: LessonStep['rows'][number]) {
    if (row.kind !== 'done') return html`<li class="soft">… ${row.text}</li>`;
    const { at, who, text } = row;
    return html`<li ?data-to-come=${at > this.#player.now} ?data-answer=${who.endsWith('→ client')}>
      <span class="time">${(at / 1000).toFixed(3)}</span> <span>${marked(translateNames(who))}</span> <span>${translateNames(text)}</span></li>`;
  }
}

function historyOf({ writes }: LessonStep) {
  if (!writes) return undefined;
  const story = guard([writes, shownLanguage()], () => storyOf(writes));
  return html`<section class="history"><h2>${msg('The versions of the cart')}</h2>
    <tb-history .story=${story} .naming=${lessonNaming} .isBrief=${true}></tb-history></section>`;
}

export const techniqueOf = (paper: Lesson['paper']) =>
  html`<p class="soft small" data-testid="technique">${msg(str`${translate(paper.technique)} (Dynamo paper, §${paper.section})`)}</p>`;

/** A link to a file of the repository, at the place of the rule. */
const textAt = (path: string, id: string, name: string) =>
  html`<a class="mono" target="_blank" href="written/${path}.txt#:~:text=${encodeURIComponent(`[${id}]`)}">${name}</a>`;

const rulesOf = ({ rules }: Lesson) =>
  html`<section class="rules" data-testid="rules"><h2>${msg('Related rules in the spec')}</h2><ul class="small">${rules.map(
    ({ id, test }) =>
      html`<li>${msg(html`Rule ${textAt('docs/SPEC.md', id, id)}, tested in ${textAt(test, id, test)}`)}</li>`,
  )}</ul></section>`;

/** The question comes after all steps. */
const lastOf = ({ steps }: Recording): number => steps.length;

customElements.define('tb-lesson', LessonPage);
