/**
 * The ring page: the picture of the ring as this tab sees it, with actions and details beside it. The address has the chosen key,
 * the chosen node and the shown panel.
 */
import { msg, str, updateWhenLocaleChanges } from '@lit/localize';
import { html, LitElement, nothing, type PropertyValues } from 'lit';
import type { Placement } from '../../src/index.ts';
import { takersOf } from '../picture/band.ts';
import type { Picture } from '../picture/picture.ts';
import '../picture/picture.ts';
import { isThere, type SceneNode } from '../picture/scene.ts';
import { type Beside, formatRoute, type RingRoute } from '../router.ts';
import { nodesOf, reachableOthers } from '../state/reachability.ts';
import type { OpenSession } from '../state/room-controller.ts';
import { base, controls } from '../theme/shared.ts';
import { count, milliseconds, share } from '../words.ts';
import './disk-panel.ts';
import './file-panel.ts';
import './key-panel.ts';
import { lastTimeline, type Timeline } from './timeline.ts';
import './timeline-player.ts';
import type { TimelineMoment, TimelinePlayer } from './timeline-player.ts';
import './timeline-steps.ts';
import './links-panel.ts';
import './log.ts';
import './members.ts';
import './cut-panel.ts';
import './repair-panel.ts';
import { ringStyles } from './ring-styles.ts';
import { RoomDigests } from './room-digests.ts';
import { sceneLinks, sceneNodes } from './scene.ts';
import './settings-panel.ts';
import { shares } from './shares.ts';
import './walk-player.ts';
import { rulesOf } from './walk-words.ts';

/** On a phone the cuts stand right below the picture, which shows their effect. */
const phone = matchMedia('(max-width: 699px)');

const mostKeys = 12;
const relistMs = 2000;

const details = (): readonly { readonly show: Beside; readonly label: string }[] => [
  { show: 'key', label: msg('Key') },
  { show: 'nodes', label: msg('Tabs') },
  { show: 'links', label: msg('Links') },
  { show: 'log', label: msg('Log') },
  { show: 'browser', label: msg('Browser') },
];

export class RingPage extends LitElement {
  static override properties = {
    session: { attribute: false },
    route: { attribute: false },
    keys: { state: true },
    step: { state: true },
  };
  declare session: OpenSession | undefined;
  declare route: RingRoute;
  declare keys: readonly string[];
  /** The step of the change that is shown. */
  declare step: number;
  readonly #digests = new RoomDigests(this);
  #timeline: Timeline | undefined;
  /** On a large screen the title covers a part of the picture's box. */
  readonly #title = new ResizeObserver(([entry]) => {
    const picture = this.renderRoot.querySelector<Picture>('tb-picture');
    if (!entry || !picture) return;
    const title = entry.target.getBoundingClientRect();
    const box = picture.getBoundingClientRect();
    picture.taken =
      title.bottom > box.top
        ? { left: title.left - box.left, right: title.right - box.left, bottom: title.bottom - box.top }
        : undefined;
  });
  #listedAt = -relistMs;

  static override styles = [base, controls, ringStyles];

  constructor() {
    super();
    this.keys = [];
    this.step = 0;
    this.route = { page: 'ring', room: '' };
    updateWhenLocaleChanges(this);
  }

  override connectedCallback(): void {
    super.connectedCallback();
    phone.addEventListener('change', this.#arrange);
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    phone.removeEventListener('change', this.#arrange);
  }

  readonly #arrange = (): void => this.requestUpdate();

  protected override willUpdate(changed: PropertyValues<this>): void {
    const { session } = this;
    session?.eventLog.follow();
    this.#timeline = session && this.#timelineOf(session);
    if (changed.has('session') && performance.now() - this.#listedAt > relistMs) {
      this.#listedAt = performance.now();
      void this.#list();
    }
  }

  #timelineOf({ eventLog, names }: OpenSession): Timeline | undefined {
    const { key, own } = this.route;
    // Requests exist only for what this tab did itself.
    const events = own ? eventLog.events.filter(({ request }) => request !== undefined) : eventLog.events;
    return key ? lastTimeline(events, key, names, this.#digests.commits) : undefined;
  }

  protected override firstUpdated(): void {
    const title = this.renderRoot.querySelector('.title');
    if (title) this.#title.observe(title);
  }

  /** Lists keys that this tab stores, to choose from. */
  async #list(): Promise<void> {
    const { session } = this;
    if (!session) return;
    const keys: string[] = [];
    try {
      for await (const { key } of session.store.held()) {
        keys.push(key);
        if (keys.length >= mostKeys) break;
      }
    } catch {
      return; // The store was closed meanwhile; the next session lists its own keys.
    }
    this.keys = keys.toSorted();
  }

  #placement(): Placement | undefined {
    if (!this.session || !this.route.key) return undefined;
    try {
      return this.session.store.explain(this.route.key);
    } catch {
      return undefined; // The text in the address is not a key.
    }
  }

  /** Sets the picture's properties directly, so that a frame renders nothing else. */
  readonly #move = ({ detail }: CustomEvent<TimelineMoment>): void => {
    const { flights, now, step } = detail;
    Object.assign(this.renderRoot.querySelector('tb-picture') ?? {}, { flights, now });
    this.step = step;
  };

  get #shown(): Beside {
    return this.route.show ?? (this.route.node ? 'nodes' : 'key');
  }

  /** With another key, the address shows the whole walk, and the last change by any tab. */
  #address(change: Partial<RingRoute>): string {
    const { stop, own, ...rest } = this.route;
    const isSameKey = change.key === undefined || change.key === this.route.key;
    const ofKey = { ...(stop !== undefined && { stop }), ...(own && { own }) };
    return formatRoute({ ...rest, ...(isSameKey && ofKey), ...change });
  }

  #go(hash: string, event: 'navigate' | 'readdress' = 'navigate'): void {
    this.dispatchEvent(new CustomEvent(event, { detail: hash, bubbles: true, composed: true }));
  }

  /** Changes how the same key or node is shown. The new address replaces the old one in the history. */
  #look(change: Pick<RingRoute, 'stop' | 'owners' | 'find'>): void {
    this.#go(formatRoute({ ...this.route, ...change }), 'readdress');
  }

  readonly #chooseNode = ({ detail }: CustomEvent<string>): void => {
    const show = this.#shown === 'links' ? 'links' : 'nodes';
    this.#go(this.#address({ node: detail === this.route.node ? '' : detail, show }));
  };

  /** Another key begins without a chosen node: finding its first owner is the goal of a lesson. */
  readonly #chooseKey = ({ detail }: CustomEvent<string>): void =>
    this.#go(this.#address({ key: detail, show: this.#shown, ...(detail !== this.route.key && { node: '' }) }));

  readonly #chooseLink = ({ detail }: CustomEvent<string>): void =>
    this.#go(this.#address({ node: detail, show: 'links' }));

  readonly #hold = (): void => this.renderRoot.querySelector<TimelinePlayer>('tb-life')?.hold();

  readonly #choosePartition = ({ detail }: CustomEvent<number>): void => {
    const node = this.session?.view.ring.owners[detail];
    if (node) this.#go(this.#address({ node, show: 'nodes' }));
  };

  readonly #follow = (event: MouseEvent): void => {
    if (event.ctrlKey || event.metaKey || !(event.currentTarget instanceof HTMLAnchorElement)) return;
    event.preventDefault();
    this.#go(event.currentTarget.hash);
  };

  protected override render() {
    const { session } = this;
    if (!session) return nothing;
    const placement = this.#placement();
    const cuts = html`<section class="group" aria-labelledby="cut-heading">
      <h2 id="cut-heading">${msg('Cut the network')}</h2>
      <tb-cut .session=${session}></tb-cut>
    </section>`;
    return html`<div class="page">
      ${this.#picture(session, placement)}
      ${phone.matches ? html`<div class="card" tabindex="-1">${cuts}</div>` : nothing}
      <section class="card detail" tabindex="-1" aria-label=${msg('Details')}>
        <nav aria-label=${msg('Beside the ring')}>${details().map(
          ({ show, label }) =>
            html`<a href=${this.#address({ show })} aria-current=${show === this.#shown ? 'true' : 'false'} @click=${this.#follow}>${label}</a>`,
        )}</nav>
        ${this.#detail(session, placement)}
      </section>
      <div class="card do" tabindex="-1">
        ${phone.matches ? nothing : cuts}
        <section class="group" aria-labelledby="file-heading">
          <h2 id="file-heading">${msg('The room as a file')}</h2>
          <tb-file .session=${session}></tb-file>
        </section>
        <section class="group" aria-labelledby="settings-heading">
          <h2 id="settings-heading">${msg('Settings of the ring')}</h2>
          <tb-settings .session=${session}></tb-settings>
        </section>
      </div>
      ${this.#figures(session)}
    </div>`;
  }

  #picture(session: OpenSession, placement: Placement | undefined) {
    const { view, names, cuts } = session;
    const key = placement && {
      key: this.route.key ?? '',
      ...placement,
      ...(this.route.stop !== undefined && { met: this.route.stop }),
    };
    const nodes = sceneNodes(view, names, cuts);
    return html`<section class="card ring" tabindex="-1" aria-label=${msg('The ring')}>
      <div class="title"><h1>${msg('The ring')}</h1><p class="soft small">${msg('as this tab sees it')}</p></div>
      <tb-picture .nodes=${nodes} .links=${sceneLinks(view, cuts)} .owners=${view.ring.owners}
        .primaries=${view.ring.primaries} .key=${key} .node=${this.route.node} .everyOwner=${this.route.owners === true}
        @choose-node=${this.#chooseNode} @choose-partition=${this.#choosePartition} @choose-link=${this.#chooseLink} @choose-message=${this.#hold}>${this.#middle(session, placement)}</tb-picture>
      <tb-walk .placement=${placement} .nodes=${nodes} .names=${names} .met=${this.route.stop} .probationMs=${view.ring.config.probationMs}
        @meet=${({ detail }: CustomEvent<number>) => this.#look({ stop: detail })}></tb-walk>
      <tb-life .timeline=${this.#timeline} @moment=${this.#move}></tb-life>
      ${this.#legend(session, nodes)}
    </section>`;
  }

  /** Explains only the lines that the band has now; the states of nodes stand at the nodes. */
  #legend({ view }: OpenSession, nodes: readonly SceneNode[]) {
    const there = new Set(nodes.filter(isThere).map(({ id }) => id));
    const takers = new Set(takersOf(view.ring.primaries, there));
    const areAllAway = takers.has('stand-ins') || takers.has('none');
    return html`<div class="legend soft small">
      ${takers.has('some') ? html`<span><i></i>${msg('an owner is away')}</span>` : nothing}
      ${areAllAway ? html`<span><i class="worse"></i>${msg('all owners are away')}</span>` : nothing}
      <button aria-pressed=${this.route.owners ? 'true' : 'false'} @click=${() => this.#look({ owners: !this.route.owners })}>${msg('All owners')}</button>
    </div>`;
  }

  /** The chosen key or node in a few words. */
  #middle({ view, names }: OpenSession, placement: Placement | undefined) {
    if (placement) {
      const owners = placement.walk.filter(({ role }) => role === 'primary').length;
      const rules = rulesOf(placement.walk, view.ring.config.probationMs);
      const next =
        owners === 1
          ? msg('is stored by the next owner, clockwise')
          : msg(str`is stored by the next ${owners} owners, clockwise`);
      const kept = rules ? msg(str`is stored by ${count(owners, 'tab')}, clockwise: ${rules}`) : next;
      return html`<p class="middle small"><strong>${this.route.key}</strong><span class="why">${kept}</span></p>`;
    }
    if (!this.route.node || !view.members.some(({ id }) => id === this.route.node)) return nothing;
    const part = shares(view.ring.owners).get(this.route.node) ?? 0;
    return html`<p class="middle small"><strong>${names(this.route.node).name}</strong>${msg(str`owns ${share(part)} of the ring`)}</p>`;
  }

  #detail(session: OpenSession, placement: Placement | undefined) {
    switch (this.#shown) {
      case 'key':
        return html`<tb-key .session=${session} .keyName=${this.route.key} .placement=${placement} .met=${this.route.stop} .keys=${this.keys}
          @choose-key=${this.#chooseKey}></tb-key>
          ${
            placement
              ? html`<tb-life-steps .session=${session} .keyName=${this.route.key} .timeline=${this.#timeline} .step=${this.step}
            .ofAny=${this.route.own ? this.#address({ own: false }) : undefined}></tb-life-steps>`
              : nothing
          }`;
      case 'nodes':
        return html`${
          this.route.node && !nodesOf(session.view).some(({ id }) => id === this.route.node)
            ? html`<p class="notice warn small" data-testid="no-such-node">${msg(str`This room has no tab “${this.route.node.slice(0, 40)}”: choose one below.`)}</p>`
            : nothing
        }<tb-members .session=${session} .node=${this.route.node} @choose-node=${this.#chooseNode}></tb-members>`;
      case 'links':
        return html`<tb-links .session=${session} .digests=${this.#digests.latest} .node=${this.route.node} @choose-node=${this.#chooseNode}></tb-links>
          ${reachableOthers(session.view, session.cuts) > 0 ? html`<tb-repair .session=${session}></tb-repair>` : nothing}`;
      case 'log':
        return html`<tb-log .session=${session} .filter=${this.route.find ?? ''} @choose-key=${this.#chooseKey}
          @find=${({ detail }: CustomEvent<string>) => this.#look({ find: detail })}></tb-log>`;
      case 'browser':
        return html`<tb-disk .session=${session}></tb-disk>`;
      default:
        return this.#shown satisfies never;
    }
  }

  #figures({ view }: OpenSession) {
    const { ring, hints, metrics, keys } = view;
    const latency = ({ count: requests, p99 }: { count: number; p99: number }) =>
      requests > 0 ? milliseconds(p99) : '–';
    return html`<dl class="card figures" data-testid="figures">
      <div><dt>${msg('Copies, reads, writes')}</dt><dd>${ring.n} / ${ring.r} / ${ring.w}</dd></div>
      <div><dt>${msg('Keys here')}</dt><dd>${keys}</dd></div>
      <div><dt>${msg('For absent tabs')}</dt><dd data-testid="hints">${hints.held > 0 ? count(hints.held, 'copy') : msg('none')}</dd></div>
      <div><dt>${msg('Reads, p99')}</dt><dd>${latency(metrics.get)}</dd></div>
      <div><dt>${msg('Saves, p99')}</dt><dd>${latency(metrics.put)}</dd></div>
      <div><dt>${msg('Ring table')}</dt><dd class="mono">${ring.hash.slice(0, 8)}</dd></div>
    </dl>`;
  }
}

customElements.define('tb-ring', RingPage);
