/**
 * Follows an application's store for the inspector, as the demo's controller follows its own. Invariant: it takes at most four views a
 * second, and while the inspector is not shown it neither takes views nor traces. Only the histories of keys go on.
 */

import type { Store } from '../../src/index.ts';
import { Histories } from '../history/histories.ts';
import type { Inspected } from '../ring/inspected.ts';
import { CutControl } from '../state/cut-control.ts';
import { EventLog } from '../state/event-log.ts';
import { KnownDevices } from '../state/known-devices.ts';
import { Outages } from '../state/outages.ts';
import { roomModel } from '../state/room-model.ts';
import { shownView } from '../state/shown-view.ts';
import { commandStoreOf } from './command-store.ts';
import { OwnCuts } from './own-cuts.ts';

export interface FollowerHost {
  isShown(): boolean;
  /** There is another `session`. */
  sessionChanged(): void;
  /** Also called while the inspector is not shown. */
  cutChanged(isCut: boolean): void;
}

const leastGapMs = 250;
/** For the ages that the inspector shows. */
const refreshMs = 1000;

export class StoreFollower {
  /** Undefined before the first view, and after the store has closed. */
  session: Inspected | undefined;
  readonly ownCuts: OwnCuts;
  readonly #host: FollowerHost;
  readonly #parts: Omit<Inspected, 'view' | 'model' | 'names' | 'cuts' | 'embedded'>;
  readonly #devices: KnownDevices;
  readonly #roomFaults: boolean;
  /** Set while the inspector is shown. */
  #showing: AbortController | undefined;
  readonly #closing = new AbortController();
  #timer: ReturnType<typeof setTimeout> | undefined;
  #takenAt = -leastGapMs;
  /** Whether `#timer` is set for the end of the least gap. */
  #isViewDue = false;

  constructor(store: Store<unknown>, roomFaults: boolean, host: FollowerHost) {
    this.#host = host;
    this.#roomFaults = roomFaults;
    this.ownCuts = new OwnCuts(store, () => {
      host.cutChanged(this.ownCuts.isCut);
      this.refresh();
    });
    const commands = commandStoreOf(store, this.ownCuts, roomFaults);
    this.#parts = {
      // A store does not tell the name of its room.
      room: '',
      store,
      classroom: undefined,
      authority: { mayCommand: true, configure: (change) => store.configure(change) },
      cutControl: new CutControl(commands, this.refresh),
      // The application owns the store, and the inspector could not open it again. So it never kills the node.
      outages: new Outages(commands, new Set(), () => undefined),
      eventLog: new EventLog(store, this.refresh),
      histories: Histories.of(store, this.#closing.signal),
    };
    const { signal } = this.#closing;
    this.#devices = new KnownDevices(store, signal);
    for (const type of ['membership', 'alarm']) store.addEventListener(type, this.refresh, { signal });
    store.closed.addEventListener('abort', () => this.#end(), { signal });
    this.ownCuts.resume();
    this.refresh();
  }

  /** Takes a view as soon as the least gap allows. */
  readonly refresh = (): void => {
    if (this.#isViewDue || this.#closing.signal.aborted) return;
    this.#isViewDue = true;
    this.#takeIn(this.#takenAt + leastGapMs - performance.now());
  };

  dispose(): void {
    this.#closing.abort();
    this.#rest();
    clearTimeout(this.#timer);
    const { cutControl, outages } = this.#parts;
    cutControl.release();
    for (const part of [cutControl, outages, this.ownCuts]) part.dispose();
    this.#host.cutChanged(false);
  }

  #end(): void {
    this.dispose();
    this.session = undefined;
    this.#host.sessionChanged();
  }

  #rest(): void {
    this.#parts.eventLog.dispose();
    this.#showing?.abort();
    this.#showing = undefined;
  }

  #takeIn(ms: number): void {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => this.#take(), Math.max(0, ms));
  }

  #take(): void {
    this.#isViewDue = false;
    this.#takenAt = performance.now();
    const { store, cutControl, outages, eventLog } = this.#parts;
    if (!this.#host.isShown()) return this.#rest();
    this.#showing ??= new AbortController();
    const embedded = { roomFaults: this.#roomFaults, hidden: this.#showing.signal };
    const view = shownView(store);
    const devices = this.#devices;
    devices.note(view, eventLog.writers);
    const cuts = cutControl.state(view);
    const model = roomModel(view, {
      cuts,
      outage: outages.latest,
      writerOf: (actor) => devices.writerOf(actor),
      devices,
      now: this.#takenAt,
    });
    this.session = { ...this.#parts, embedded, devices, view, model, names: model.names, cuts };
    this.#host.sessionChanged();
    this.#takeIn(refreshMs);
  }
}
