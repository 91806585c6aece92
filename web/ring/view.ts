/**
 * The ring view: the ring, and one sentence about the chosen key or tab. Below the sentence are the keys and the devices, or the chosen
 * details. Faults, settings and files are in a drawer, which replaces them.
 * Invariant: the view shows its properties, and asks the `chooser` for every other choice.
 */
import { msg, updateWhenLocaleChanges } from '@lit/localize';
import { html, LitElement, nothing, type PropertyValues } from 'lit';
import type { Placement } from '../../src/index.ts';
import type { Picture } from '../picture/picture.ts';
import '../picture/picture.ts';
import type { Beside } from '../routes/router.ts';
import { sceneLinks, sceneNodes } from '../state/room-scene.ts';
import { keeperAmong } from '../state/room-tabs.ts';
import { icon } from '../theme/icons.ts';
import { base, controls, nodes } from '../theme/shared.ts';
import './cut-panel.ts';
import './device-list.ts';
import './disk-panel.ts';
import { figures } from './figures.ts';
import './file-panel.ts';
import { type Choice, type Chooser, type Inspected, shownBy, withKey, withoutDetails } from './inspected.ts';
import { isGroup } from './key-groups.ts';
import './key-list.ts';
import './key-panel.ts';
import { legend } from './legend.ts';
import './links-panel.ts';
import './log.ts';
import './members.ts';
import './repair-panel.ts';
import { RoomDigests } from './room-digests.ts';
import { keySentence, ringSentence, tabSentence } from './sentence.ts';
import './settings-panel.ts';
import { sharedOwners } from './shares.ts';
import type { TimelineMoment } from './timeline-player.ts';
import { viewStyles } from './view-styles.ts';
import { keysHere } from './without-commands.ts';
import type { WritePanel } from './write-panel.ts';
import './write-panel.ts';

type Panels = readonly (readonly [show: Beside, label: string])[];

const detailPanels = (isEmbedded = false): Panels => [
  ['key', isEmbedded ? msg('Data') : msg('Key')],
  ['write', msg('Write')],
  ['nodes', msg('Tabs')],
  ['links', msg('Links')],
  ['log', msg('Log')],
];

const drawerPanels = (): Panels => [
  ['faults', msg('Faults')],
  ['settings', msg('Settings')],
  ['browser', msg('Files')],
];

export const panelNamed = (name: string): Beside | undefined =>
  [...detailPanels(), ...drawerPanels()].find(([show]) => show === name)?.[0];

/** These panels show what other tabs report. */
const withDigests: ReadonlySet<Beside | undefined> = new Set(['key', 'write', 'links']);

class RingView extends LitElement {
  static override properties = {
    session: { attribute: false },
    choice: { attribute: false },
    chooser: { attribute: false },
  };
  declare session: Inspected;
  declare choice: Choice;
  declare chooser: Chooser;
  readonly #digests = new RoomDigests(
    this,
    () => (withDigests.has(this.#shown) ? this.session : undefined),
    () => this.#shown === 'links',
  );

  static override styles = [base, controls, nodes, viewStyles];

  constructor() {
    super();
    updateWhenLocaleChanges(this);
  }

  get #shown(): Beside | undefined {
    return shownBy(this.choice);
  }

  get #isDrawerOpen(): boolean {
    return drawerPanels().some(([show]) => show === this.#shown);
  }

  get #picture(): Picture | null {
    return this.renderRoot.querySelector<Picture>('tb-picture');
  }

  protected override willUpdate(changed: PropertyValues<this>): void {
    if (changed.has('session')) this.session.eventLog.follow();
  }

  protected override updated(): void {
    const picture = this.#picture;
    if (picture?.flights.length && !(this.#shown === 'write' && this.choice.key)) picture.flights = [];
  }

  #placement(): Placement | undefined {
    const { key } = this.choice;
    // A file or a document has many keys, and so no single place.
    if (key && this.session.embedded && this.#shown === 'key' && isGroup(key)) return undefined;
    try {
      return key ? this.session.store.explain(key) : undefined;
    } catch {
      return undefined; // The chosen text is not a key.
    }
  }

  #choose(change: Choice): void {
    this.chooser.choose({ ...this.choice, ...change }, false);
  }

  #glance(change: Pick<Choice, 'stop' | 'owners' | 'find'>): void {
    this.chooser.choose({ ...this.choice, ...change }, true);
  }

  readonly #chooseNode = ({ detail: node }: CustomEvent<string>): void =>
    this.#choose({ node: node === this.choice.node ? '' : node, show: this.#shown === 'links' ? 'links' : 'nodes' });

  readonly #choosePartition = ({ detail }: CustomEvent<number>): void => {
    const node = this.#picture?.owners[detail];
    if (node) this.#choose({ node, show: 'nodes' });
  };

  readonly #chooseLink = ({ detail: node }: CustomEvent<string>): void => this.#choose({ node, show: 'links' });

  readonly #chooseKey = ({ detail: key }: CustomEvent<string>): void =>
    this.chooser.choose({ ...withKey(this.choice, key), show: this.#shown ?? 'key' }, false);

  readonly #meet = ({ detail: stop }: CustomEvent<number>): void => this.#glance({ stop });

  /** Sets the picture's properties directly, so that a frame renders nothing else. */
  readonly #move = ({ detail: { flights, now } }: CustomEvent<TimelineMoment>): void => {
    Object.assign(this.#picture ?? {}, { flights, now });
  };

  readonly #hold = (): void => this.renderRoot.querySelector<WritePanel>('tb-write')?.hold();

  /** The focus goes back to the control that opens the closed panel. */
  readonly #close = (): void => {
    this.renderRoot.querySelector<HTMLElement>(this.#isDrawerOpen ? '.handle' : 'nav [aria-current=true]')?.focus();
    this.chooser.choose(withoutDetails(this.choice), false);
  };

  readonly #closeByKey = (event: KeyboardEvent): void => {
    if (event.key !== 'Escape' || !this.#isDrawerOpen) return;
    event.preventDefault();
    this.#close();
  };

  protected override render() {
    const placement = this.#placement();
    const { embedded } = this.session;
    const side = this.#isDrawerOpen ? nothing : this.#side(placement);
    return html`<div class="view" ?data-embedded=${embedded} @keydown=${this.#closeByKey}>
      ${this.#stage(placement)}${side}
      ${this.#isDrawerOpen ? this.#drawer() : nothing}
    </div>`;
  }

  #stage(placement: Placement | undefined) {
    const { view, model, embedded } = this.session;
    const { key = '', node, stop, owners } = this.choice;
    const shown = this.#shown;
    const isOpen = this.#isDrawerOpen;
    const tab = ((shown === 'nodes' || shown === 'links') && node) || undefined;
    // Without a key or a tab, the band shows each tab's share as one arc, which is easier to read.
    const isAboutRoom = isOpen || shown === 'links' || (shown === 'nodes' && !tab);
    const walk =
      placement && !isAboutRoom ? { key, ...placement, ...(stop !== undefined && { met: stop }) } : undefined;
    const drawn = sceneNodes(model, { marksHidden: true });
    // The lines for absent owners are details, too.
    const primaries = (shown === 'key' && walk) || tab ? view.ring.primaries : [];
    const hasShares = !walk && !tab && !owners;
    return html`<section class="card stage" ?data-kept=${keeperAmong(model.tabs)} tabindex="-1" aria-label=${embedded ? nothing : msg('The ring')}>
      ${embedded ? nothing : html`<h1 class="hidden-text">${msg('The ring')}</h1>`}
      <tb-picture .nodes=${drawn} .links=${sceneLinks(model)} .owners=${this.#ownersFor(tab, walk !== undefined || owners === true)} .primaries=${primaries} .key=${walk}
        .node=${tab} .everyOwner=${owners === true}
        @choose-node=${this.#chooseNode} @choose-partition=${this.#choosePartition} @choose-link=${this.#chooseLink}
        @choose-message=${this.#hold}></tb-picture>
      <div class="foot">
        ${legend(primaries, drawn, hasShares && !model.cut)}
        <button class="plain compact handle" aria-expanded=${isOpen} @click=${isOpen ? this.#close : () => this.#choose({ show: 'faults' })}>
          ${icon('tools')}${msg('Faults, settings, files')}
        </button>
      </div>
    </section>`;
  }

  /** A walk needs the ring's own table. Otherwise a kept node has no share, or if it is the chosen one, all partitions. */
  #ownersFor(chosen: string | undefined, isExact: boolean): readonly string[] {
    const { view, model } = this.session;
    if (isExact) return view.ring.owners;
    return chosen && model.names(chosen).isKept ? view.ring.owners.map(() => chosen) : sharedOwners(model);
  }

  #side(placement: Placement | undefined) {
    const shown = this.#shown;
    const sentence = html`<p class="sentence" data-testid="ring-sentence">${this.#sentence(placement)}</p>`;
    const { embedded } = this.session;
    const nav = this.#nav(msg('Beside the ring'), detailPanels(embedded !== undefined));
    // In an application, the buttons come first, and a sentence needs a subject.
    const hasSubject = shown === 'nodes' || (shown === 'write' && placement !== undefined);
    return html`<div class="side">
      ${embedded ? [nav, hasSubject ? sentence : nothing] : [sentence, nav]}
      <section class="panel" tabindex="-1" aria-label=${shown ? msg('Details') : msg('Keys')}>${shown ? this.#panel(shown, placement) : this.#overview()}</section>
      ${embedded && shown === 'key' && placement ? sentence : nothing}
    </div>`;
  }

  #overview() {
    return html`<tb-keys .session=${this.session} .beginning=${''} @choose-key=${this.#chooseKey}></tb-keys>
      <tb-devices .session=${this.session}></tb-devices>`;
  }

  #drawer() {
    return html`<section class="card drawer" tabindex="-1" aria-label=${msg('Faults, settings, files')}>
      ${this.#nav(msg('In the drawer'), drawerPanels())}
      <div class="panel">${this.#panel(this.#shown ?? 'faults', undefined)}</div>
    </section>`;
  }

  #sentence(placement: Placement | undefined) {
    const { model } = this.session;
    const { key, node } = this.choice;
    const tab = this.#shown === 'nodes' ? model.tabs.find(({ id }) => id === node) : undefined;
    if (tab) return tabSentence(tab, model);
    const isAboutKey = this.#shown !== 'nodes' && this.#shown !== 'links';
    return key && placement && isAboutKey ? keySentence(key, placement, model) : ringSentence(model);
  }

  #nav(label: string, panels: Panels) {
    const closes = this.session.embedded ? this.#isDrawerOpen : this.#shown !== undefined;
    return html`<div class="bar">
      <nav aria-label=${label}>${panels.map(([show, text]) => this.#link(show, text))}</nav>
      ${closes ? html`<button class="plain compact close" aria-label=${msg('Close')} title=${msg('Close')} @click=${this.#close}>${icon('close')}</button>` : nothing}
    </div>`;
  }

  #link(show: Beside, text: string) {
    const current = show === this.#shown ? 'true' : 'false';
    const address = this.chooser.addressOf?.({ ...this.choice, show });
    const follow = (event: MouseEvent): void => {
      if (address && (event.ctrlKey || event.metaKey)) return;
      event.preventDefault();
      this.#choose({ show });
    };
    return address
      ? html`<a href=${address} aria-current=${current} @click=${follow}>${text}</a>`
      : html`<button aria-current=${current} @click=${follow}>${text}</button>`;
  }

  #panel(shown: Beside, placement: Placement | undefined) {
    const { session, choice } = this;
    switch (shown) {
      case 'key':
        if (session.embedded)
          return html`<tb-data .session=${session} .keyName=${choice.key || undefined} .placement=${placement} .met=${choice.stop}
            @choose-key=${this.#chooseKey} @meet=${this.#meet}></tb-data>`;
        return html`<tb-key .session=${session} .keyName=${choice.key || undefined} .placement=${placement} .met=${choice.stop}
          @choose-key=${this.#chooseKey} @meet=${this.#meet}></tb-key>`;
      case 'write':
        return html`<tb-write .session=${session} .keyName=${placement && choice.key} .placement=${placement} .isOwn=${choice.own === true} .commits=${this.#digests.commits}
          @choose-key=${this.#chooseKey} @choose-any=${() => this.#choose({ own: false, show: 'write' })} @moment=${this.#move}></tb-write>`;
      case 'nodes':
        return html`<tb-members .session=${session} .node=${choice.node} @choose-node=${this.#chooseNode}></tb-members>
          <p><button class="compact" aria-pressed=${choice.owners === true} @click=${() => this.#glance({ owners: !choice.owners })}>${msg('All owners')}</button></p>
          ${choice.node ? nothing : figures(session.view, keysHere(session.store, session.view))}`;
      case 'links':
        return html`${session.embedded || keeperAmong(session.model.tabs) ? html`<tb-devices .session=${session}></tb-devices>` : nothing}
          <tb-links .session=${session} .digests=${this.#digests.latest} .node=${choice.node} @choose-node=${this.#chooseNode}></tb-links>
          ${session.model.reached.tabs.some(({ isYou, member }) => member && !isYou) ? html`<tb-repair .session=${session}></tb-repair>` : nothing}`;
      case 'log':
        return html`<tb-log .session=${session} .filter=${choice.find ?? ''} @choose-key=${this.#chooseKey}
          @find=${({ detail }: CustomEvent<string>) => this.chooser.choose({ ...choice, show: 'log', find: detail }, true)}></tb-log>`;
      case 'faults':
        return html`<tb-cut .session=${session}></tb-cut>`;
      case 'settings':
        return html`<tb-settings .session=${session}></tb-settings>`;
      case 'browser':
        return html`<tb-file .session=${session}></tb-file><tb-disk .session=${session}></tb-disk>`;
      default:
        return shown satisfies never;
    }
  }
}

customElements.define('tb-ring-view', RingView);
