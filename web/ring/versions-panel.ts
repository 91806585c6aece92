/**
 * The versions of a key that the replicas hold, with buttons that replace siblings by one put with the context of all ([VER-2],
 * [VER-6]).
 */
import { msg, str, updateWhenLocaleChanges } from '@lit/localize';
import { css, html, LitElement, nothing, type PropertyValues } from 'lit';
import { addWinsMap, type ReplicaState } from '../../src/index.ts';
import { explained } from '../errors.ts';
import { announce } from '../shell/announce.ts';
import type { OpenSession } from '../state/room-controller.ts';
import { base, controls, nodes } from '../theme/shared.ts';
import { listed, shortened } from '../words.ts';
import { type HeldVersion, heldVersions } from './held-versions.ts';
import { type ActorNames, nameActors, versionName } from './version-words.ts';

const { entries, isAddWinsMap, merge } = addWinsMap;

/** How many characters of a value are shown. */
const shown = 160;

export class VersionsPanel extends LitElement {
  static override properties = {
    session: { attribute: false },
    keyName: { attribute: false },
    held: { attribute: false },
    values: { state: true },
    failed: { state: true },
  };
  declare session: OpenSession | undefined;
  declare keyName: string | undefined;
  /** The replicas' states without values; this panel asks for the values itself. */
  declare held: readonly ReplicaState[] | undefined;
  /** The values by the dots of their versions. */
  declare values: ReadonlyMap<string, unknown>;
  declare failed: string | undefined;
  #versions: readonly HeldVersion[] = [];

  static override styles = [
    base,
    controls,
    nodes,
    css`
      section { display: grid; grid-template-columns: minmax(0, 1fr); gap: 8px; margin-block-start: 16px; }
      ul { display: grid; gap: 8px; }
      li { display: grid; grid-template-columns: minmax(0, 1fr) auto; align-items: center; gap: 4px 8px; padding-block-start: 8px; border-block-start: 1px solid var(--line); }
      li > :not(button, strong) { grid-column: 1 / -1; }
      code { overflow-wrap: anywhere; }
    `,
  ];

  constructor() {
    super();
    this.values = new Map();
    updateWhenLocaleChanges(this);
  }

  protected override willUpdate(changed: PropertyValues<this>): void {
    const dots = this.#dots;
    if (changed.has('held')) this.#versions = heldVersions(this.held ?? []);
    if (changed.has('keyName')) this.failed = undefined;
    if (dots !== this.#dots || changed.has('keyName')) void this.#look(this.#dots);
  }

  get #dots(): string {
    return this.#versions.map(({ dot }) => dot).join();
  }

  /** Uses an inspection, because a get would repair a lagging replica before the panel could show it. */
  async #look(dots: string): Promise<void> {
    const { keyName, session } = this;
    if (!session || !keyName || dots === '') return;
    const replicas = await session.store.inspect(keyName, { values: true }).catch(() => []);
    if (this.keyName !== keyName || this.#dots !== dots) return;
    const versions = replicas.flatMap((replica) => replica.versions);
    this.values = new Map(versions.flatMap(({ dot, value }) => (value === undefined ? [] : [[dot, value]])));
  }

  get #siblings(): readonly HeldVersion[] {
    return this.#versions.filter(({ isSibling }) => isSibling);
  }

  /** Writes one version that replaces all shown ones. If other versions have come since, it shows them instead. */
  async #keep(value: unknown): Promise<void> {
    const { keyName, session } = this;
    if (!session || !keyName) return;
    this.failed = undefined;
    const { store } = session;
    try {
      const { dots, context } = await store.get(keyName);
      const isShown = dots.every((dot) => this.#versions.some((version) => version.dot === dot));
      if (isShown) await store.put(keyName, value, { context });
      const { dots: left } = await store.get(keyName);
      this.dispatchEvent(new CustomEvent('written'));
      const isOne = left.length === 1;
      announce(
        this,
        isOne ? msg(str`${keyName} has one version.`) : msg(str`Other tabs have saved new versions of ${keyName}.`),
      );
      this.renderRoot.querySelector<HTMLElement>('[tabindex]')?.focus();
    } catch (error) {
      this.failed = `${msg('Your change was not saved.')} ${explained(error)}`;
      announce(this, this.failed);
    }
  }

  protected override render() {
    const { session, failed } = this;
    const [version, another] = this.#versions;
    if (!session || !version) return nothing;
    const names = nameActors(this.#versions, session);
    return html`<section data-testid="versions" tabindex="-1" aria-label=${msg('Versions')}>
      ${failed ? html`<p class="notice bad small">${failed}</p>` : nothing}
      ${
        another
          ? this.#several(names, session)
          : html`<p class="small" data-dot=${version.dot}>${msg(html`One version: <strong>${versionName(version, names)}</strong>.`)}${this.#value(version)}</p>`
      }
    </section>`;
  }

  #several(names: ActorNames, session: OpenSession) {
    const { length } = this.#siblings;
    const values = this.#siblings.flatMap(({ dot }) => this.values.get(dot) ?? []);
    const carts = values.filter(isAddWinsMap);
    const canMerge = carts.length > 1 && carts.length === this.#siblings.filter(({ deleted }) => !deleted).length;
    return html`
      ${length > 1 ? html`<p class="small">${msg(str`${length} versions, written apart: each was saved without reading the others. Choose what to keep.`)}</p>` : nothing}
      <ul>${this.#versions.map((version, at) => this.#version(version, at + 1, names, session))}</ul>
      ${canMerge ? html`<p><button class="primary compact" @click=${() => this.#keep(carts.reduce(merge))}>${msg('Keep all of them, merged')}</button></p>` : nothing}`;
  }

  #value({ dot }: HeldVersion) {
    const value = this.values.get(dot);
    return value === undefined ? nothing : html` <code class="small">${textOf(value)}</code>`;
  }

  #version(version: HeldVersion, place: number, names: ActorNames, session: OpenSession) {
    const value = this.values.get(version.dot);
    const holders = version.holders.map((node) => session.names(node).name);
    return html`<li data-dot=${version.dot} ?data-replaced=${!version.isSibling}>
      <strong class="small">${versionName(version, names)}</strong>
      ${version.isSibling && value !== undefined && this.#siblings.length > 1 ? html`<button class="compact" @click=${() => this.#keep(value)}>${msg(str`Keep version ${place}`)}</button>` : nothing}
      ${version.deleted ? html`<span class="small">${msg('a deletion')}</span>` : nothing}
      ${this.#value(version)}
      ${version.isSibling ? nothing : html`<span class="small soft">${msg(str`Replaced, but still stored by ${listed(holders)}.`)}</span>`}
    </li>`;
  }
}

function textOf(value: unknown): string {
  if (isAddWinsMap(value))
    return (
      entries(value)
        .map(({ item, quantity }) => `${quantity} × ${item}`)
        .join(', ') || msg('an empty cart')
    );
  const text = JSON.stringify(value) ?? String(value);
  return shortened(text, shown);
}

customElements.define('tb-versions', VersionsPanel);
