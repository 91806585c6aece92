/**
 * The ring as a picture: nodes around a band of partitions, the walk that finds a key's owners, and messages under way. Invariant: it
 * shows its properties and nothing else; it knows no store and has no clock. It fills its box, which needs a height. Its content stands
 * in the middle, which has room for a few words.
 *
 *   <tb-picture .nodes=${…} .owners=${…} .key=${…} .now=${…} @choose-node=${…}>cart/main</tb-picture>
 *
 * The event `choose-node` has the id of a node that was pressed, by mouse or keyboard. Three events come from the mouse alone, because
 * the text beside the picture has the same content: `choose-partition`, with the number of the partition; `choose-link`, with the node
 * at its other end; and `choose-message`.
 */
import { msg, str, updateWhenLocaleChanges } from '@lit/localize';
import { html, LitElement, nothing, type PropertyValues, svg } from 'lit';
import { repeat } from 'lit/directives/repeat.js';
import { base, colorCount, nodes } from '../theme/shared.ts';
import { count, listed } from '../words.ts';
import {
  arrowPath,
  pinPath,
  runPath,
  runsOf,
  type Scale,
  type Stop,
  scaleOf,
  shareOf,
  stopsOf,
  type Takers,
  takersOf,
  threadPath,
} from './band.ts';
import { crowd, disc, signs } from './disc.ts';
import { drawFlights, flightAt } from './flights.ts';
import { pictureStyles } from './picture-styles.ts';
import { type Flight, isThere, type NodeState, type SceneKey, type SceneLink, type SceneNode } from './scene.ts';
import { type KeptFree, pointAt, type Seat, type Seating, seatingOf } from './seats.ts';

/** How wide a stop of the walk is drawn, in pixels along the band. */
const stopWidth = 40;

export class Picture extends LitElement {
  static override properties = {
    nodes: { attribute: false },
    owners: { attribute: false },
    primaries: { attribute: false },
    key: { attribute: false },
    node: { attribute: false },
    links: { attribute: false },
    flights: { attribute: false },
    now: { attribute: false },
    everyOwner: { attribute: false },
    isChoosable: { attribute: false },
    taken: { attribute: false },
    size: { state: true },
  };
  /** Clockwise from the top. With a width of 560, up to 24 have their names. */
  declare nodes: readonly SceneNode[];
  /** The node that owns each partition, '' for none; as many as there are partitions. */
  declare owners: readonly string[];
  /** The primaries of each partition. Without them, the picture shows neither the partitions' health nor a node's copies. */
  declare primaries: readonly (readonly string[])[];
  /** The chosen key: its place, and the walk from there. */
  declare key: SceneKey | undefined;
  /** The chosen node: its partitions have its colour. */
  declare node: string | undefined;
  declare links: readonly SceneLink[];
  /** In any order. Messages that are not under way at `now` may stay; they are not drawn. */
  declare flights: readonly Flight[];
  /**
   * The time of the flights' clock, in ms. Set it once a frame while messages are under way, and not otherwise: it only draws the
   * dots again. With reduced motion, a line stands for each message.
   */
  declare now: number;
  /** Whether all partitions have the colours of their owners, which is harder to read. */
  declare everyOwner: boolean;
  /** Whether the discs are buttons. Turn it off where a press would do nothing. */
  declare isChoosable: boolean;
  /** The place of another element at the top of the picture, such as a title. */
  declare taken: KeptFree | undefined;
  declare size: { readonly width: number; readonly height: number };

  static override styles = [base, nodes, pictureStyles];

  #seating: Seating = seatingOf([], 0, 0);
  /** The node that Tab leads to. */
  #entry: string | undefined;
  readonly #watch = new ResizeObserver(([entry]) => {
    const { width = 0, height = 0 } = entry?.contentRect ?? {};
    if (width !== this.size.width || height !== this.size.height) this.size = { width, height };
  });

  constructor() {
    super();
    this.nodes = [];
    this.owners = [];
    this.primaries = [];
    this.links = [];
    this.flights = [];
    this.now = 0;
    this.everyOwner = false;
    this.isChoosable = true;
    this.size = { width: 0, height: 0 };
    updateWhenLocaleChanges(this);
  }

  override connectedCallback(): void {
    super.connectedCallback();
    this.#watch.observe(this);
    this.addEventListener('click', this.#catch, { capture: true });
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    this.#watch.disconnect();
  }

  /** If only the time has changed, the dots are drawn again, and nothing is rendered. */
  protected override shouldUpdate(changed: PropertyValues<this>): boolean {
    const names = [...changed.keys()];
    // If no property has changed, the language has.
    const isTimeAlone =
      this.hasUpdated && names.length > 0 && names.every((name) => name === 'now' || name === 'flights');
    if (isTimeAlone) this.#draw();
    return !isTimeAlone;
  }

  protected override updated(): void {
    this.#draw();
  }

  #draw(): void {
    const canvas = this.renderRoot.querySelector('canvas');
    const context = canvas?.getContext('2d');
    if (!canvas || !context) return;
    const { width, height } = this.size;
    const sharpness = globalThis.devicePixelRatio || 1;
    const across = Math.round(width * sharpness);
    const down = Math.round(height * sharpness);
    if (canvas.width !== across || canvas.height !== down) Object.assign(canvas, { width: across, height: down });
    context.setTransform(1, 0, 0, 1, 0, 0);
    context.clearRect(0, 0, across, down);
    if (this.flights.length === 0) return;
    context.setTransform(sharpness, 0, 0, sharpness, across / 2, this.#seating.centre * sharpness);
    // The browser resolves `light-dark()` only for `color`.
    const ink = (name: string): string => getComputedStyle(canvas.querySelector(`.${name}`) ?? canvas).color;
    const inks = {
      ink: ink('ink'),
      paper: ink('paper'),
      accent: ink('accent'),
      soft: ink('soft'),
      bad: ink('bad'),
    };
    const still = matchMedia('(prefers-reduced-motion: reduce)').matches;
    drawFlights(context, {
      flights: this.flights,
      now: this.now,
      seating: this.#seating,
      inks,
      still,
    });
  }

  #choose(node: string): void {
    this.#entry = node;
    this.dispatchEvent(new CustomEvent('choose-node', { detail: node }));
  }

  /** Messages are drawn above all but the nodes, so they take the press. */
  readonly #catch = (event: MouseEvent): void => {
    if (event.composedPath().some((each) => each instanceof Element && each.matches('.node-place'))) return;
    const { left, top } = this.getBoundingClientRect();
    const point = { x: event.clientX - left - this.size.width / 2, y: event.clientY - top - this.#seating.centre };
    const flight = flightAt(point, { flights: this.flights, now: this.now, seating: this.#seating });
    if (!flight) return;
    event.stopPropagation();
    this.dispatchEvent(new CustomEvent('choose-message', { detail: flight }));
  };

  /** Arrow keys move the focus around the ring. */
  readonly #turn = (event: KeyboardEvent): void => {
    const step = { ArrowRight: 1, ArrowDown: 1, ArrowLeft: -1, ArrowUp: -1 }[event.key];
    if (step === undefined) return;
    event.preventDefault();
    const buttons = [...this.renderRoot.querySelectorAll<HTMLElement>('button.node-place')];
    const at = buttons.findIndex((button) => button.matches(':focus'));
    buttons.at((at + step) % buttons.length)?.focus();
  };

  protected override render() {
    const { width, height } = this.size;
    if (width === 0 || height === 0) return nothing;
    const { nodes, owners, key } = this;
    const seated = nodes.map((node) => ({ id: node.id, name: node.name, note: noteOf(node) }));
    this.#seating = seatingOf(
      seated,
      width,
      height,
      this.taken,
      nodes.some(({ visitors }) => visitors),
    );
    const there = new Set(nodes.filter(isThere).map(({ id }) => id));
    const stopsOn = (walk: SceneKey) => stopsOf(walk, owners, (node) => there.has(node));
    const stops = key ? stopsOn(key) : [];
    const { centre, outer, inner } = this.#seating;
    // Includes later stops, so that nothing moves when the walk reaches them.
    const all = key?.met === undefined ? stops : stopsOn({ ...key, met: key.walk.length });
    const large = new Set(all.map(({ partition }) => partition));
    const scale = scaleOf(owners.length, key?.partition ?? 0, large, stopWidth / Math.max(1, (outer + inner) / 2));
    const title = this.#title();
    return html`<svg class="band" role="img" aria-label=${title} viewBox="${-width / 2} ${-centre} ${width} ${height}">
        <defs><pattern id="hatch" width="6" height="6" patternUnits="userSpaceOnUse" patternTransform="rotate(45)"><path class="hatch-line" d="M0 0v6"/></pattern></defs>
        ${this.#links('grip')}${this.#band(scale, there)}${this.#links('link')}${key ? this.#walk(key, stops, scale) : nothing}
      </svg>
      <div class="middle" .style=${`top: ${centre}px; --room: ${Math.floor(inner * 1.3)}px`}><slot></slot></div>
      <canvas aria-hidden="true"><i class="ink"></i><i class="paper"></i><i class="accent"></i><i class="soft"></i><i class="bad"></i></canvas>
      <div role="group" aria-label=${msg('Tabs')} @keydown=${this.#turn}>${repeat(
        nodes,
        ({ id }) => id,
        (node) => this.#node(node, stops),
      )}</div>`;
  }

  #title(): string {
    const names = new Map(this.nodes.map(({ id, name }) => [id, name]));
    const said = (ids: Iterable<string>, most: number) =>
      listed(
        [...ids].map((id) => names.get(id) ?? id),
        most,
      );
    const owning = new Set(this.owners.filter((owner) => owner !== ''));
    const primaries = this.key?.walk.filter(({ role }) => role === 'primary').map(({ node }) => node) ?? [];
    const key =
      this.key && primaries.length > 0 ? ` ${msg(str`${this.key.key} is kept by ${said(primaries, 6)}.`)}` : '';
    const partitions = count(this.owners.length, 'partition');
    return `${msg(str`The ring: ${partitions}, owned by ${said(owning, 8) || msg('no tab')}.`)}${key}`;
  }

  #band(scale: Scale, there: ReadonlySet<string>) {
    const { owners, primaries, node } = this;
    const { outer, inner } = this.#seating;
    const slots = new Map(this.nodes.map(({ id, slot }) => [id, slot]));
    const whole = { from: 0, length: owners.length };
    const shown = runsOf(owners).filter(({ is }) => is !== '' && (this.everyOwner || is === node));
    const copies = node === undefined ? [] : runsOf(primaries.map((some) => some.includes(node)));
    const takers = runsOf(takersOf(primaries, there));
    return svg`<g @click=${(event: MouseEvent) => this.#press(event, scale)}>
      <path class="quiet" d=${runPath(scale, whole, inner, outer)}/>
      ${copies.filter(({ is }) => is).map((run) => svg`<path class="part copy" data-slot=${slots.get(node ?? '') ?? 0} d=${runPath(scale, run, inner, outer)}/>`)}
      ${shown.map((run) => colored('part', slots.get(run.is) ?? 0, runPath(scale, run, inner, outer)))}
      ${takers.map((run) => svg`<path class="health" data-health=${run.is} d=${runPath(scale, run, outer + 2, outer + 2 + heights[run.is])}/>`)}
    </g>`;
  }

  #press({ offsetX, offsetY }: MouseEvent, scale: Scale): void {
    const angle = Math.atan2(offsetX - this.size.width / 2, this.#seating.centre - offsetY);
    const turned = (of: number) => (((of - angle) % (2 * Math.PI)) + 2 * Math.PI) % (2 * Math.PI);
    // The partition whose end is the next one clockwise.
    const ends = this.owners.map((_, partition) => turned(scale(partition + 1)));
    const partition = ends.indexOf(Math.min(...ends));
    if (partition >= 0) this.dispatchEvent(new CustomEvent('choose-partition', { detail: partition }));
  }

  /** `link`: the visible line; `grip`: a wider one to press, below all else. */
  #links(kind: 'link' | 'grip') {
    const { seats } = this.#seating;
    return this.links.map(({ from, to, state }) => {
      const a = seats.get(from);
      const b = seats.get(to);
      const press = () => this.dispatchEvent(new CustomEvent('choose-link', { detail: to }));
      return a && b
        ? svg`<line class=${kind} data-state=${state} x1=${a.x} y1=${a.y} x2=${b.x} y2=${b.y} @click=${press}/>`
        : nothing;
    });
  }

  /** The walk from the key's place clockwise, with a line from each stop to its node. */
  #walk(key: SceneKey, stops: readonly Stop[], scale: Scale) {
    const { outer, inner, seats } = this.#seating;
    const start = scale(shareOf(key.position) * this.owners.length);
    const end = stops.reduce((last, { partition }) => {
      const at = scale(partition + 1);
      return Math.max(last, at > start ? at : at + 2 * Math.PI);
    }, start);
    const slots = new Map(this.nodes.map(({ id, slot }) => [id, slot]));
    const middle = (outer + inner) / 2;
    const slotOf = ({ node }: Stop) => slots.get(node) ?? 0;
    return svg`
      ${stops.map((stop) => {
        const seat = seats.get(stop.node);
        if (!seat || (stop.role === 'skipped' && !stop.isLatest)) return nothing;
        const path = threadPath(scale(stop.partition + 0.5), seat, this.#seating);
        return svg`<path class="thread" data-role=${stop.role} data-slot=${slotOf(stop)} d=${path}/>`;
      })}
      ${stops.map((stop) => {
        const { x, y } = pointAt(scale(stop.partition + 0.5), middle);
        const cell = runPath(scale, { from: stop.partition, length: 1 }, inner - 3, outer + 3);
        return svg`<g class="stop" data-role=${stop.role} ?data-latest=${stop.isLatest}>
          ${colored('cell', slotOf(stop), cell)}
          <circle class="count" cx=${x} cy=${y} r="9"/><text x=${x} y=${y}>${numbers[stop.role](stop)}</text>
        </g>`;
      })}
      ${stops.length > 0 ? svg`<path class="way" d=${arrowPath(start, end, inner - 9)}/>` : nothing}
      <path class="pin" d=${pinPath(start, inner)}/>`;
  }

  #node(node: SceneNode, stops: readonly Stop[]) {
    const { centre, seats, disc: radius } = this.#seating;
    const seat = seats.get(node.id);
    if (!seat) return nothing;
    const { width } = this.size;
    const stop = stops.find(({ node: id, role, isLatest }) => id === node.id && (isLatest || role !== 'skipped'));
    const note = noteOf(node);
    const entry = [this.#entry, this.node, this.nodes[0]?.id].find((id) => id !== undefined && seats.has(id));
    const isChosen = this.node === node.id;
    const state = stateWords()[node.state];
    const served = node.visitors ? count(node.visitors, 'visitor') : '';
    const label = [node.name, state, note === state ? '' : note, served, stop ? roleWords(stop) : ''].filter(
      (part) => part !== '',
    );
    const half = (radius / 20) * 28;
    const box = `${placed(width / 2 + seat.x - half, centre + seat.y - half, 2 * half)}; block-size: ${2 * half}px`;
    // The drawing stands beside the button, so its letters are no part of the button's name.
    return html`<button class="node-place" data-node=${node.id} aria-label=${label.join(', ')} aria-pressed=${isChosen ? 'true' : 'false'}
        tabindex=${entry === node.id ? 0 : -1} .style=${box} @click=${() => this.#choose(node.id)}></button>
      <svg class="disc" viewBox="-28 -28 56 56" aria-hidden="true" data-slot=${node.slot} ?data-aside=${this.key !== undefined && (stop?.role ?? 'skipped') === 'skipped'}
        .style=${box}>${crowd(node.visitors ?? 0, seat.angle)}${disc(node)}</svg>
      <svg class="signs" viewBox="-28 -28 56 56" aria-hidden="true" .style=${box}>${signs(node, stop && numbers[stop.role](stop), seat.x > 1 ? 'left' : 'right', seat.y > 1)}</svg>
      ${this.#name(node, note, seat)}`;
  }

  #name({ name, state }: SceneNode, note: string, { name: box }: Seat) {
    if (!box) return nothing;
    const left = this.size.width / 2 + box.x - box.width / 2;
    const top = this.#seating.centre + box.y - box.height / 2;
    const place = placed(left, top, box.width);
    return html`<span class="name" aria-hidden="true" data-state=${state} .style=${place}>${name}${note ? html`<span class="note">${note}</span>` : nothing}</span>`;
  }
}

/** For `.style`: the page's security policy allows no style attributes. */
const placed = (left: number, top: number, width: number): string =>
  `left: ${left}px; top: ${top}px; inline-size: ${width}px`;

/** A path in the colour of a slot, hatched if the slot is in the second dozen. */
const colored = (name: string, slot: number, path: string) =>
  svg`<path class=${name} data-slot=${slot} d=${path}/>${slot >= colorCount ? svg`<path class="hatch" d=${path}/>` : nothing}`;

/** The sign at a stop. */
const numbers: Readonly<Record<Stop['role'], (stop: Stop) => string>> = {
  primary: ({ number }) => String(number),
  fallback: () => '+',
  skipped: () => '×',
};

const roleWords = ({ role, number }: Stop): string =>
  ({ primary: msg(str`keeps copy ${number}`), fallback: msg('stands in'), skipped: msg('skipped for now') })[role];

const stateWords = (): Readonly<Record<NodeState, string>> => ({
  up: msg('up'),
  hidden: msg('hidden'),
  suspect: msg('not answering'),
  unreachable: msg('unreachable'),
  closed: msg('tab closed'),
  cut: msg('cut'),
  visitor: msg('visitor'),
  out: msg('replaced'),
  left: msg('left'),
});

const noteOf = ({ note, state }: SceneNode): string => note ?? (state === 'up' ? '' : stateWords()[state]);

/** A worse state has a higher line, so that it also stands out without colours. */
const heights: Readonly<Record<Takers, number>> = { all: 1.5, some: 3, 'stand-ins': 5, none: 7 };

customElements.define('tb-picture', Picture);
