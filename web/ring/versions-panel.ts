/**
 * The versions of a key that the replicas hold, with their values, and buttons that replace siblings by one put with the context of all
 * ([PUT-2], [VER-6]).
 */
import { msg, str, updateWhenLocaleChanges } from '@lit/localize';
import { css, html, LitElement, nothing, type PropertyValues } from 'lit';
import { addWinsMap, type ReplicaState } from '../../src/index.ts';
import { announce } from '../shell/announce.ts';
import { base, controls } from '../theme/shared.ts';
import { explained } from '../words/errors.ts';
import { type ValueText, valueText } from '../words/value-text.ts';
import { bytes, listed, shortened } from '../words/words.ts';
import { type HeldVersion, heldVersions } from './held-versions.ts';
import type { Inspected } from './inspected.ts';
import { oneAtATime } from './one-at-a-time.ts';
import { shownAs, valuesOf, verbatim } from './stored-values.ts';
import { type ActorNames, clockOf, labelActors, nameActors, versionName, withRestores } from './version-words.ts';

const { isAddWinsMap, merge } = addWinsMap;

/** In characters of a value, at first. Each "Show more" multiplies them, until the value is whole. */
const firstLength = { demo: 240, application: 2000 };
const growth = 50;

interface Value {
  readonly decoded: unknown;
  readonly shown: ValueText;
  readonly length: number;
}

const shownValue = (decoded: unknown, length: number): Value => ({
  decoded,
  shown: valueText(decoded, length, true),
  length,
});

class VersionsPanel extends LitElement {
  static override properties = {
    session: { attribute: false },
    keyName: { attribute: false },
    held: { attribute: false },
    values: { state: true },
    failed: { state: true },
  };
  declare session: Inspected;
  declare keyName: string;
  /** The replicas' states without values; this panel asks for the values itself. */
  declare held: readonly ReplicaState[];
  /** The values by the dots of their versions. */
  declare values: ReadonlyMap<string, Value>;
  declare failed: string | undefined;
  #versions: readonly HeldVersion[] = [];

  static override styles = [
    base,
    controls,
    css`
      section, ul { display: grid; grid-template-columns: minmax(0, 1fr); gap: 8px; }
      section:focus { outline: none; }
      li { display: grid; grid-template-columns: minmax(0, 1fr); justify-items: start; gap: 2px; padding: 10px 12px; border-radius: var(--radius); background: var(--sunken); }
      li[data-replaced] { background: none; outline: 1px dashed var(--line-strong); outline-offset: -1px; }
      code { max-inline-size: 100%; white-space: pre-wrap; overflow: clip; unicode-bidi: plaintext; }
      .about { display: flex; align-items: center; gap: 8px; inline-size: 100%; font-size: 0.8125rem; }
      .about > span { flex: 1; min-inline-size: 0; overflow-wrap: anywhere; }
    `,
  ];

  constructor() {
    super();
    this.values = new Map();
    updateWhenLocaleChanges(this);
  }

  protected override willUpdate(changed: PropertyValues<this>): void {
    const dots = this.#dots;
    if (changed.has('held')) this.#versions = heldVersions(this.held);
    if (changed.has('keyName')) {
      this.failed = undefined;
      // Versions of different keys may have the same dot.
      this.values = new Map();
    }
    if (dots !== this.#dots || changed.has('keyName')) void this.#look(this.#dots);
  }

  get #dots(): string {
    return this.#versions.map(({ dot }) => dot).join();
  }

  get #siblings(): readonly HeldVersion[] {
    return this.#versions.filter(({ isSibling }) => isSibling);
  }

  async #look(dots: string): Promise<void> {
    const { keyName, session } = this;
    if (dots === '') return;
    const values = await valuesOf(session.store, keyName).catch(() => new Map<string, unknown>());
    if (this.keyName !== keyName || this.#dots !== dots) return;
    const length = session.embedded ? firstLength.application : firstLength.demo;
    this.values = new Map([...values].map(([dot, value]) => [dot, this.values.get(dot) ?? shownValue(value, length)]));
  }

  /**
   * Writes one version that replaces all shown ones: the chosen one, or the merge of all add-wins maps. If other versions have come
   * since, it shows them instead.
   */
  readonly #keep = oneAtATime(async (chosen: string | { readonly merged: unknown }) => {
    const { keyName, session } = this;
    const store = typeof chosen === 'string' ? verbatim(session) : session.store;
    this.failed = undefined;
    try {
      const { dots, values, context } = await store.get(keyName);
      const value =
        typeof chosen === 'string'
          ? values[dots.indexOf(await shownAs(session.store, keyName, chosen, dots))]
          : chosen.merged;
      const isShown = dots.every((dot) => this.#versions.some((version) => version.dot === dot));
      if (isShown && value !== undefined) await store.put(keyName, value, { context });
      const { dots: left } = await store.get(keyName);
      this.dispatchEvent(new CustomEvent('written'));
      const key = shortened(keyName);
      announce(
        this,
        left.length === 1 ? msg(str`${key} has one version.`) : msg(str`Other tabs have saved new versions of ${key}.`),
      );
      this.renderRoot.querySelector<HTMLElement>('[tabindex]')?.focus();
    } catch (error) {
      this.failed = `${msg('Your change was not saved.')} ${explained(error)}`;
      announce(this, this.failed);
    }
  });

  protected override render() {
    const { session, failed } = this;
    if (this.#versions.length === 0) return html`<p class="small soft">${this.#nothingHeld()}</p>`;
    const ofTabs = session.embedded ? labelActors(session.model) : nameActors(this.#versions, session.model);
    const names = withRestores(ofTabs, session.model, session.histories.get(this.keyName));
    const siblings = this.#siblings;
    const values = siblings.flatMap(({ dot }) => this.values.get(dot) ?? []);
    const maps = values.map(({ decoded }) => decoded).filter(isAddWinsMap);
    const canMerge = maps.length > 1 && maps.length === siblings.length;
    // Keeping one version of an item would drop the edits of the others.
    const isItem = values.some(({ shown }) => shown.kind === 'item');
    const advice = isItem
      ? msg(str`${siblings.length} concurrent versions. The collection merges them field by field.`)
      : msg(
          str`${siblings.length} concurrent versions: each was saved without reading the others. Choose what to keep.`,
        );
    return html`<section data-testid="versions" tabindex="-1" aria-label=${msg('Versions')}>
      ${failed ? html`<p class="notice bad small">${failed}</p>` : nothing}
      ${siblings.length > 1 ? html`<p class="small">${advice}</p>` : nothing}
      <ul>${this.#versions.map((version, at) => this.#version(version, at + 1, names, siblings.length > 1 && !isItem))}</ul>
      ${session.embedded ? html`<p class="small soft" data-testid="clock">${msg('Version vector (vector clock):')} ${clockOf(this.held, names)}</p>` : nothing}
      ${canMerge ? html`<p><button class="primary compact" @click=${() => this.#keep({ merged: maps.reduce(merge) })}>${msg('Keep all of them, merged')}</button></p>` : nothing}
    </section>`;
  }

  #nothingHeld(): string {
    // An inspection does not ask a visitor, which may have the key all the same.
    if (this.session.embedded && this.session.view.self.visits) return msg('No reachable member has this key.');
    return this.held.every(({ role, reachable }) => reachable || role !== 'primary')
      ? msg('Nothing is stored under this key yet.')
      : msg('No reachable tab has this key.');
  }

  #version(version: HeldVersion, place: number, names: ActorNames, isChoice: boolean) {
    const { dot, deleted, isSibling } = version;
    const value = deleted ? undefined : this.values.get(dot);
    const holders = version.holders.map((node) => this.session.names(node).name);
    const facts = [
      // A deletion has the dot of an earlier write, which says nothing of the tab that has deleted.
      ...(deleted ? [] : [msg(str`clock entry ${versionName(version, names)}`)]),
      ...(value?.shown.kind === 'item' ? [msg('item of a collection')] : []),
      ...(value?.shown.isCut || value?.shown.kind === 'binary' ? [bytes(version.bytes)] : []),
    ];
    const lengthen = ({ decoded, length }: Value) =>
      (this.values = new Map(this.values).set(dot, shownValue(decoded, growth * length)));
    return html`<li data-dot=${dot} ?data-replaced=${!isSibling}>
      ${deleted ? html`<span class="small">${msg('a deletion')}</span>` : html`<code class="mono">${value?.shown.text ?? '…'}</code>`}
      <div class="about">
        <span class="soft">${facts.join(' · ')}</span>
        ${value?.shown.isCut ? html`<button class="plain compact" @click=${() => lengthen(value)}>${msg('Show more')}</button>` : nothing}
        ${isChoice && isSibling && value ? html`<button class="compact" @click=${() => this.#keep(dot)}>${msg(str`Keep version ${place}`)}</button>` : nothing}
      </div>
      ${isSibling ? nothing : html`<span class="small soft">${msg(str`Replaced, but still stored by ${listed(holders)}.`)}</span>`}
    </li>`;
  }
}

customElements.define('tb-versions', VersionsPanel);
