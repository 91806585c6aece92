/** One key: its place, the tabs on its walk, and the versions that they hold. */
import { msg, str, updateWhenLocaleChanges } from '@lit/localize';
import { css, html, LitElement, nothing, type PropertyValues } from 'lit';
import type { Placement, ReplicaState } from '../../src/index.ts';
import type { Names } from '../animals.ts';
import { lengthOf } from '../picture/band.ts';
import { keyProblem } from '../router.ts';
import { announce } from '../shell/announce.ts';
import { those } from '../state/reachability.ts';
import { commandKeys } from '../state/room-commands.ts';
import type { OpenSession } from '../state/room-controller.ts';
import { nodeLabel } from '../theme/node-label.ts';
import { base, controls, nodes, tables } from '../theme/shared.ts';
import { count, listed, shortened } from '../words.ts';
import './versions-panel.ts';
import { reasonOf } from './walk-words.ts';

const leastGapMs = 1000;

export class KeyPanel extends LitElement {
  static override properties = {
    session: { attribute: false },
    keyName: { attribute: false },
    keys: { attribute: false },
    placement: { attribute: false },
    met: { attribute: false },
    replicas: { state: true },
    whole: { state: true },
    refused: { state: true },
  };
  declare session: OpenSession | undefined;
  declare keyName: string | undefined;
  /** The keys that this tab stores, to choose from. */
  declare keys: readonly string[];
  declare placement: Placement | undefined;
  /** While the reader steps through the walk: how many stops it has met. */
  declare met: number | undefined;
  declare replicas: readonly ReplicaState[] | undefined;
  /** Whether the whole walk is shown, or only its beginning. */
  declare whole: boolean;
  /** The text that was typed last, if it cannot be a key. */
  declare refused: string | undefined;
  #asked = { key: '', at: -leastGapMs };
  /** When the question was asked whose answer is shown. */
  #shownOf = 0;

  static override styles = [
    base,
    controls,
    nodes,
    tables,
    css`
      .panel { display: grid; grid-template-columns: minmax(0, 1fr); gap: 16px; }
      form { display: grid; grid-template-columns: minmax(0, 1fr); gap: 4px; }
      .error { color: var(--bad); }
      .field { display: flex; gap: 8px; }
      .field input { flex: 1; min-inline-size: 0; }
      .keys { display: flex; flex-wrap: wrap; gap: 4px; }
      .keys button { min-block-size: var(--compact, 44px); padding-inline: 8px; font-size: 0.75rem; }
      .keys button[aria-pressed='true'] { background: var(--accent-soft); border-color: var(--accent); }
      table { font-size: 0.875rem; }
      th, td { padding-block: 7px; padding-inline-end: 6px; }
      .node { gap: 6px; }
      tbody th { inline-size: 50%; }
      .stop { display: inline-grid; place-items: center; min-inline-size: 22px; block-size: 22px; border-radius: 50%; background: var(--ink); color: var(--card); font-size: 0.75rem; font-weight: 650; }
      .stop.none { background: none; color: var(--ink-soft); }
      .reason { display: block; }
    `,
  ];

  constructor() {
    super();
    this.keys = [];
    this.whole = false;
    updateWhenLocaleChanges(this);
  }

  /** Asks the replicas again with each new view, at most once a second. */
  protected override willUpdate(changed: PropertyValues<this>): void {
    const { keyName, session } = this;
    if (changed.has('keyName')) this.refused = undefined;
    if (!changed.has('session') && !changed.has('keyName')) return;
    if (!keyName || !session) {
      this.replicas = undefined;
      return;
    }
    const moved = this.#asked.key !== keyName;
    if (moved) this.replicas = undefined;
    if (moved || performance.now() - this.#asked.at >= leastGapMs) this.#look(keyName, session);
  }

  /** Ignores the answer to an earlier question that comes later. */
  #look(keyName: string, { store }: OpenSession): void {
    const at = performance.now();
    this.#asked = { key: keyName, at };
    void store.inspect(keyName).then(
      (replicas) => {
        if (this.keyName !== keyName || at < this.#shownOf) return;
        this.#shownOf = at;
        this.replicas = replicas;
      },
      () => undefined,
    );
  }

  #choose(key: string): void {
    this.dispatchEvent(new CustomEvent('choose-key', { detail: key }));
  }

  readonly #submit = (event: Event): void => {
    event.preventDefault();
    const input = this.renderRoot.querySelector('input');
    if (!input) return;
    const problem = keyProblem(input.value);
    this.refused = problem === undefined ? undefined : input.value;
    if (problem === undefined) return this.#choose(input.value);
    announce(this, problem);
    input.focus();
  };

  protected override render() {
    const { session, keyName } = this;
    if (!session) return nothing;
    // The key may also come from a typed address.
    const typed = this.refused ?? keyName;
    const problem = typed === undefined ? undefined : keyProblem(typed);
    return html`<div class="panel">
      <form @submit=${this.#submit}>
        <label for="key">${msg('Any key, stored or not')}</label>
        <span class="field"><input id="key" class="mono" autocomplete="off" aria-invalid=${problem ? 'true' : 'false'} aria-describedby="problem" .value=${keyName ?? ''} /><button type="submit">${msg('Find')}</button></span>
        <p class="small error" id="problem" data-testid="key-problem" ?hidden=${!problem}>${problem}</p>
      </form>
      ${this.#list(
        'stored',
        msg('Stored in this tab'),
        this.keys.filter((key) => !key.startsWith(commandKeys)),
      )}
      ${this.#list(
        'commands',
        msg('Commands to all tabs of the room'),
        this.keys.filter((key) => key.startsWith(commandKeys)),
      )}
      ${this.placement && keyName ? this.#walk(this.placement, keyName, session) : nothing}
    </div>`;
  }

  #list(id: string, title: string, keys: readonly string[]) {
    if (keys.length === 0) return nothing;
    return html`<div>
      <p class="small soft" id=${id}>${title}</p>
      <ul class="keys" aria-labelledby=${id}>${keys.map(
        (key) =>
          html`<li><button class="compact mono" aria-pressed=${key === this.keyName ? 'true' : 'false'} @click=${() => this.#choose(key)}>${shortened(key)}</button></li>`,
      )}</ul>
    </div>`;
  }

  #walk(placement: Placement, key: string, session: OpenSession) {
    const { view, cuts } = session;
    const there = new Set([view.self.id, ...those('reached', view, cuts)]);
    // As many stops as the picture shows.
    const length = lengthOf(placement, (node) => there.has(node));
    const shown = this.whole ? placement.walk : placement.walk.slice(0, length);
    const more = placement.walk.length - shown.length;
    const primaries = placement.walk.filter(({ role }) => role === 'primary').map(({ node }) => node);
    return html`<div class="scroll">
      <table data-testid="walk">
        <caption>
          ${msg(html`<span class="mono">${shortened(key)}</span> is at <span class="mono">${placement.position.slice(0, 8)}…</span>, in partition ${placement.partition} of ${view.ring.partitions}. Clockwise from there:`)}
        </caption>
        <thead><tr><th scope="col"><span class="hidden-text">${msg('Stop')}</span></th><th scope="col">${msg('Tab')}</th><th scope="col">${msg('Role')}</th><th scope="col">${msg('Holds')}</th></tr></thead>
        <tbody>
          ${shown.map(({ node, role, reason }, at) => {
            // As in the picture.
            const standsIn = role === 'fallback' && at < length && there.has(node);
            const others = role === 'skipped' ? '×' : standsIn ? '+' : '–';
            const sign = role === 'primary' ? String(primaries.indexOf(node) + 1) : others;
            return html`<tr aria-current=${at + 1 === this.met ? 'true' : 'false'}>
              <td><span class="stop ${sign === '–' ? 'none' : ''}">${sign}</span></td>
              <th scope="row">${role === 'skipped' ? html`<s>${nodeLabel(session.names(node))}</s>` : nodeLabel(session.names(node))}</th>
              <td>${roles()[role]}${reason ? html` <span class="reason soft small">${reasonOf(reason, placement.walk, view.ring.config.probationMs)}</span>` : nothing}</td>
              <td>${
                role === 'skipped'
                  ? ''
                  : holding(
                      this.replicas?.find((replica) => replica.node === node),
                      session.names,
                    )
              }</td>
            </tr>`;
          })}
        </tbody>
      </table>
      ${more > 0 ? html`<button class="plain compact" @click=${() => (this.whole = true)}>${msg(str`Show the other ${more}`)}</button>` : nothing}
      ${this.replicas?.some(({ versions }) => versions.length > 0) ? html`<tb-versions .session=${session} .keyName=${key} .held=${this.replicas} @written=${() => this.#look(key, session)}></tb-versions>` : nothing}
    </div>`;
  }
}

const roles = () => ({ primary: msg('owner'), fallback: msg('stand-in'), skipped: msg('skipped for now') });

function holding(replica: ReplicaState | undefined, names: Names): string {
  if (!replica) return '–';
  if (!replica.reachable) return `? ${msg('no answer')}`;
  const { versions, hintFor } = replica;
  if (versions.length === 0) return msg('nothing');
  if (versions.every(({ deleted }) => deleted)) return msg('a deletion');
  const held = count(versions.length, 'version');
  return hintFor.length > 0 ? msg(str`${held} for ${listed(hintFor.map((node) => names(node).name))}`) : held;
}

customElements.define('tb-key', KeyPanel);
