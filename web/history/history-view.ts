/**
 * A key's history as a graph, like the paper's Figure 3. Each version is a row of a list, and a button that shows what it added
 * and dropped. Invariant: the rows say in words all that the lines show, and values are only ever text.
 */
import { msg, str, updateWhenLocaleChanges } from '@lit/localize';
import { html, LitElement, nothing, type PropertyValues } from 'lit';
import { repeat } from 'lit/directives/repeat.js';
import { withDot } from '../../src/history/clocks.ts';
import { lacking, type Part } from '../../src/history/contents.ts';
import type { GraphNode, VersionNode } from '../../src/history/graph.ts';
import { isDelete } from '../../src/history/key-history.ts';
import type { Story } from '../../src/history/story.ts';
import { base, controls, nodes } from '../theme/shared.ts';
import { count, shortened, timeOfDay } from '../words/words.ts';
import { historyStyles } from './history-styles.ts';
import { edgesText, gapText, labelOf, type Naming, Writers } from './history-words.ts';
import { type Row, rowsOf } from './lanes.ts';
import { Rail } from './rail.ts';

/** How many rows "Show earlier" adds. */
const moreRows = 50;
const rowsBeforePicked = 4;
/** How many parts are listed, and how many characters of each. */
const inRow = { parts: 4, length: 60 };
const inDetails = { parts: 100, length: 2000 };
const clockLength = 120;

class HistoryView extends LitElement {
  static override properties = {
    story: { attribute: false },
    naming: { attribute: false },
    rows: { attribute: false },
    isBrief: { attribute: false },
    pickedAtFirst: { attribute: false },
    added: { state: true },
    picked: { state: true },
    sought: { state: true },
  };
  declare story: Story;
  /** The view renders again with each new object, and then shows the versions that the history has got since. */
  declare naming: Naming;
  /** How many of the latest rows are shown at first. */
  declare rows: number;
  /** For short values: rows show the whole value and no time, and there is no search. */
  declare isBrief: boolean;
  /** The number of the version whose details are open when the view gets a history. */
  declare pickedAtFirst: number | undefined;
  declare added: number;
  /** The number of a version. */
  declare picked: number | undefined;
  declare sought: string;

  static override styles = [base, controls, nodes, historyStyles];

  constructor() {
    super();
    this.rows = 8;
    this.isBrief = false;
    updateWhenLocaleChanges(this);
  }

  protected override willUpdate(changed: PropertyValues<this>): void {
    if (!changed.has('story') || changed.get('story')?.history === this.story.history) return;
    this.added = 0;
    this.picked = this.pickedAtFirst;
    this.sought = '';
  }

  protected override firstUpdated(): void {
    this.renderRoot.querySelector<HTMLElement>('[data-picked] button')?.focus();
  }

  readonly #type = ({ target }: Event): void => {
    if (target instanceof HTMLInputElement) this.sought = target.value;
    this.added = 0;
  };

  /** The button may go away, so the focus moves to the row that was first. */
  readonly #showEarlier = async (): Promise<void> => {
    const first = this.renderRoot.querySelector<HTMLElement>('button.version');
    this.added += moreRows;
    await this.updateComplete;
    first?.focus();
  };

  readonly #key = (event: KeyboardEvent): void => {
    const buttons = [...this.renderRoot.querySelectorAll<HTMLElement>('button.version')];
    const at = buttons.findIndex((button) => button.matches(':focus'));
    const next = { ArrowUp: at - 1, ArrowDown: at + 1, Home: 0, End: buttons.length - 1 }[event.key];
    if (at < 0 || next === undefined || event.altKey || event.ctrlKey || event.metaKey) return;
    event.preventDefault();
    buttons[next]?.focus();
  };

  protected override render() {
    const { story } = this;
    const sought = this.sought.trim().toLowerCase();
    const all = story.nodes;
    const found = sought ? all.filter((node) => node.kind === 'version' && story.mentions(node, sought)) : all;
    const [earlier, end] = this.#rangeOf(found);
    const shown = found.slice(earlier, end);
    const rows = sought ? shown.map(alone) : rowsOf(found.slice(earlier)).slice(0, shown.length);
    const rail = new Rail(rows, shown.find(this.#isPicked));
    const writers = new Writers(story.history, this.naming);
    const label = msg('Find the writes that added or dropped…');
    const isSearchable = !this.isBrief && (all.length > 3 || this.sought !== '');
    return html`${isSearchable ? html`<input type="search" aria-label=${label} placeholder=${label} spellcheck="false" .value=${this.sought} @input=${this.#type} />` : nothing}
      ${isSearchable ? html`<p class="note" role="status" ?hidden=${!sought}>${sought ? msg(str`Found: ${count(found.length, 'write')}.`) : ''}</p>` : nothing}
      ${earlier > 0 ? html`<button class="plain compact more" @click=${this.#showEarlier}>${msg(str`Show earlier (${earlier} more)`)}</button>` : nothing}
      <ol aria-label=${msg('History, oldest first')} data-testid="history" @keydown=${this.#key}>
        ${repeat(
          rows,
          ({ node }, at) => (node.kind === 'version' ? node.version.number : `gap ${at}`),
          (row) => this.#row(row, rail, writers),
        )}
      </ol>
      ${end < found.length ? html`<button class="plain compact more" @click=${this.#showLatest}>${msg(str`Show the latest (${found.length - end} more)`)}</button>` : nothing}
      ${!sought && shown.some(hasUncertainEdge) ? html`<p class="note">${msg('A dashed line is uncertain: that version arrived through sync, without its context.')}</p>` : nothing}`;
  }

  readonly #isPicked = (node: GraphNode): boolean => node.kind === 'version' && node.version.number === this.picked;

  /** The latest rows, or those around the picked version if that is an earlier one. So new versions do not push it out. */
  #rangeOf(found: readonly GraphNode[]): [start: number, end: number] {
    const [first, picked] = [Math.max(0, found.length - this.rows - this.added), found.findIndex(this.#isPicked)];
    if (picked < 0 || picked >= first) return [first, found.length];
    return [Math.max(0, picked - rowsBeforePicked - this.added), picked + this.rows];
  }

  readonly #showLatest = async (): Promise<void> => {
    this.picked = undefined;
    this.added = 0;
    await this.updateComplete;
    [...this.renderRoot.querySelectorAll<HTMLElement>('button.version')].at(-1)?.focus();
  };

  #row(row: Row, rail: Rail, writers: Writers) {
    const { node } = row;
    const slot = node.kind === 'version' ? writers.of(node.version).slot : undefined;
    return html`<li class="entry" data-slot=${slot ?? nothing} ?data-picked=${this.#isPicked(node)}>
      <span class="track" .style=${`inline-size: ${rail.width}px`}>${rail.draw(row)}</span>
      ${node.kind === 'gap' ? html`<div class="gap">${gapText(node)}</div>` : this.#version(node, writers)}
    </li>`;
  }

  #version(node: VersionNode, writers: Writers) {
    const { version } = node;
    const isPicked = this.#isPicked(node);
    const clock = html`<span class="clock">${shortened(clockOf(node, writers), clockLength)}</span>`;
    const isMerge = node.edges.length > 1 && node.isCertain && !isDelete(version);
    return html`<div>
      <button class="version" aria-expanded=${isPicked} @click=${() => (this.picked = isPicked ? undefined : version.number)}>
        <span class="head">
          <span class="label">${labelOf(node)}</span>
          ${isDelete(version) ? html`<span>${msg('deleted by')}</span>` : nothing}
          <bdi>${writers.of(version).name}</bdi>
          ${isMerge ? html`<span class="tag plain">${msg('merge')}</span>` : nothing}
          ${node.isCurrent ? html`<span class="tag">${msg('current')}</span>` : nothing}
          ${version.time && !this.isBrief ? html`<time>${timeOfDay(version.time)}</time>` : nothing}
          ${this.isBrief ? clock : nothing}
        </span>
        ${this.#summary(node)}
        ${this.isBrief ? nothing : clock}
        ${isPicked ? nothing : html`<span class="hidden-text">${edgesText(node)}</span>`}
      </button>
      ${isPicked ? this.#details(node, writers) : nothing}
    </div>`;
  }

  /** The changes if they are known to be this version's, and otherwise its value. */
  #summary(node: VersionNode) {
    if (isDelete(node.version)) return nothing;
    const content = this.story.contentOf(node.version);
    if (!content) return html`<span class="soft">${msg('value not recorded')}</span>`;
    const changes = this.story.changesOf(node);
    const { added = [], dropped: lost = [] } = changes?.isOwn && node.edges.length > 0 ? changes : {};
    // The new value of a field says enough, unless it has won over a concurrent one.
    const isChanged = ({ name }: Part) => name !== undefined && added.some((part) => part.name === name);
    const isShown = (part: Part) => (node.edges.length > 1 && !this.isBrief) || !isChanged(part);
    const dropped = unique(lost.flatMap(({ parts }) => parts)).filter(isShown);
    const doubtful = lacking(unique(lost.flatMap(({ doubtful }) => doubtful)), dropped).filter(isShown);
    const whole = html`<bdi class="value mono">${shortened(content.text, 2 * inRow.length)}</bdi>`;
    if ((this.isBrief ? content.parts : added).length + dropped.length + doubtful.length === 0) return whole;
    const shown = this.isBrief
      ? content.parts.map(
          (part) =>
            html`<bdi class="part ${added.includes(part) ? 'added' : ''}">${shortened(part.text, inRow.length)}</bdi> `,
        )
      : this.#parts('added', added, inRow);
    return html`<span class="parts">${shown}${this.#parts('dropped', dropped, inRow)}${this.#parts('doubtful', doubtful, inRow)}</span>`;
  }

  #parts(kind: 'added' | 'dropped' | 'doubtful', parts: readonly Part[], most: typeof inRow) {
    const sign = { added: '+', dropped: '−', doubtful: '−?' }[kind];
    const word = { added: msg('added'), dropped: msg('dropped'), doubtful: msg('may have dropped') }[kind];
    const further = parts.length - most.parts;
    return html`${parts
      .slice(0, most.parts)
      .map(
        ({ text }) =>
          html`<span class="part ${kind} ${this.isBrief ? '' : 'mono'}"><span aria-hidden="true">${sign}</span><span class="hidden-text">${word}</span> <bdi>${shortened(text, most.length)}</bdi></span> `,
      )}${further > 0 ? html`<span class="soft">${msg(str`and ${further} more`)}</span> ` : nothing}`;
  }

  #details(node: VersionNode, writers: Writers) {
    const { version } = node;
    const [content, changes] = [this.story.contentOf(version), this.story.changesOf(node)];
    const fact = (name: string, text: unknown) => html`<dt>${name}</dt><dd class="parts">${text}</dd>`;
    const clock = clockOf(node, writers);
    return html`<div class="details" data-testid="version-details">
      <p>${edgesText(node)} ${changes && !changes.isOwn ? msg('Other writes may have made the changes below.') : ''}
        ${changes && changes.added.length + changes.dropped.length === 0 ? msg('It neither added nor dropped anything.') : ''}
        ${changes?.dropped.some(({ doubtful }) => doubtful.length > 0) ? msg('This tab cannot tell whether another write had removed the parts with a question mark.') : ''}
        ${version.deletedBy?.[1] && writers.of(version).slot === undefined ? msg('This tab did not see the delete itself, and the clock does not say which of these writers made it.') : ''}</p>
      <dl>
        ${changes?.added.length ? fact(msg('Added'), this.#parts('added', changes.added, inDetails)) : nothing}
        ${changes?.dropped.map(({ of, parts, doubtful }) =>
          fact(msg(str`Dropped from ${labelOf(of)} (${writers.of(of.version).name})`), [
            this.#parts('dropped', parts, inDetails),
            this.#parts('doubtful', doubtful, inDetails),
          ]),
        )}
        ${content && !this.isBrief ? fact(msg('Value'), html`<bdi class="value mono">${shortened(content.text, inDetails.length)}</bdi>`) : nothing}
        ${clock.length <= clockLength ? nothing : fact(msg('Clock'), html`<span class="clock">${clock}</span>`)}
      </dl>
    </div>`;
  }
}

function clockOf({ version: { dot, past }, isCertain }: VersionNode, writers: Writers): string {
  const clock = writers.clock(withDot(past, dot));
  return isCertain ? clock : msg(str`at most ${clock}`);
}

const hasUncertainEdge = (node: GraphNode): boolean =>
  node.kind === 'version' && node.edges.some(({ to, isCertain }) => to.kind === 'version' && !isCertain);

const alone = (node: GraphNode): Row => ({ node, lane: 0, above: [], below: [], passing: [] });

const unique = (parts: readonly Part[]): Part[] => [...new Map(parts.map((part) => [part.text, part])).values()];

customElements.define('tb-history', HistoryView);
