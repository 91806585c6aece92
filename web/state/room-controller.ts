/**
 * Connects the page to the store: opens the store of a room, and holds its latest view. Invariant: hosts render from `session` alone,
 * which is replaced as a whole and never mutated.
 *
 * The controller takes a new view when the store reports a change, and once a second for the ages that the page shows; at most four
 * times a second. A hidden page gets no session: only its label in the tab strip follows the room's changes.
 */
import { LOCALE_STATUS_EVENT } from '@lit/localize';
import type { ReactiveController, ReactiveControllerHost } from 'lit';
import {
  type NodeId,
  type NodeView,
  SignalingError,
  StorageError,
  type Store,
  type WaitsFor,
} from '../../src/index.ts';
import { Histories } from '../history/histories.ts';
import type { Names } from '../words/animals.ts';
import { isClassRoom } from './class-rooms.ts';
import { Connecting, withoutExpectedAlarm } from './connecting.ts';
import { CutControl, type CutState } from './cut-control.ts';
import { EventLog } from './event-log.ts';
import { Newcomers } from './newcomers.ts';
import { Outages, outageSeconds } from './outages.ts';
import { People } from './people.ts';
import type { Authority } from './room-commands.ts';
import { type RoomModel, roomModel } from './room-model.ts';
import { shownView } from './shown-view.ts';
import { SplitNote } from './split-note.ts';

export type OpenStore = (
  room: string,
  signal: AbortSignal,
  onWaiting: (waitsFor: WaitsFor) => void,
) => Promise<Store<unknown>>;

export type OpenClassroom = (room: string, store: Store<unknown>, changed: () => void) => Promise<Authority>;

/** Simulated nodes beside this tab's own. */
export interface Helpers {
  /** The page shows this store in place of the room's. */
  readonly store: Store<unknown>;
  readonly nodes: readonly NodeId[];
  /** The present store of a helper. Its writes stay among the helpers. */
  storeOf(node: NodeId): Store<unknown> | undefined;
  /** Aborts when the helpers leave: at `leave`, when a real tab comes, or when the room's store ends. */
  readonly left: AbortSignal;
  leave(): void;
}

export type RoomSession =
  | { readonly state: 'none' }
  /** `slow`: the page should say what it is waiting for. */
  | { readonly state: 'opening'; readonly room: string; readonly waitsFor: WaitsFor; readonly slow: boolean }
  /** `again`: the page tries again by itself. */
  | { readonly state: 'failed'; readonly room: string; readonly error: unknown; readonly again: boolean }
  /** Another tab has killed this node; it comes back by itself. */
  | { readonly state: 'killed'; readonly room: string }
  | OpenSession;

export interface OpenSession {
  readonly state: 'open';
  readonly room: string;
  /** The store that the page shows: the room's own, or that of the helpers. */
  readonly store: Store<unknown>;
  readonly real: Store<unknown>;
  readonly helpers: Helpers | undefined;
  /** Undefined unless the room is a teacher's. */
  readonly classroom: Authority | undefined;
  /** Commands and settings for the shown store. The helpers obey the tab that has added them. */
  readonly authority: Pick<Authority, 'mayCommand' | 'configure'>;
  readonly view: NodeView;
  /** The source of every count and name that the page shows. */
  readonly model: RoomModel;
  /** The same as `model.names`. */
  readonly names: Names;
  readonly people: People;
  readonly cutControl: CutControl;
  readonly outages: Outages;
  readonly cuts: CutState;
  readonly eventLog: EventLog;
  readonly histories: Histories;
}

/** The parts of a session that last as long as the room is open. */
type Entered = Pick<OpenSession, 'room' | 'real' | 'people' | 'classroom'>;
/** The parts that follow from one view, and the others. */
type Look = Pick<OpenSession, 'view' | 'model' | 'names' | 'cuts'>;
type Attached = Omit<OpenSession, 'state' | keyof Look>;

const leastGapMs = 250;
const refreshMs = 1000;
/** On a slow device, meeting the other tabs takes a moment. */
const slowAfterMs = 4000;
/** These failures may pass: the server may admit this tab later, and a database may answer again. Another version needs an update. */
const againMs = 5000;
const mayPass = (error: unknown): boolean =>
  error instanceof StorageError ||
  (error instanceof SignalingError && error.server !== 'newer' && error.server !== 'older');

/** Helpers tell no names by presence, but their stores are in this page. */
const helperWith = (actor: string, helpers: Helpers | undefined): NodeId | undefined =>
  helpers?.nodes.find((node) => helpers.storeOf(node)?.view().self.actor === actor);

export class RoomController implements ReactiveController {
  session: RoomSession = { state: 'none' };
  readonly #host: ReactiveControllerHost;
  readonly #open: OpenStore;
  readonly #openClassroom: OpenClassroom;
  readonly #changedWhileHidden: (model: RoomModel) => void;
  #closing = new AbortController();
  /** The next view and the next attempt to open have a timer each, because a hidden page must still try to open. */
  #timer: ReturnType<typeof setTimeout> | undefined;
  #again: ReturnType<typeof setTimeout> | undefined;
  #takenAt = 0;
  #splitNote: SplitNote | undefined;
  #newcomers = new Newcomers();
  #connecting = new Connecting();
  /** Whether `#timer` is set for the end of the least gap. */
  #isViewDue = false;
  /** Ids of the outages that this page has followed. */
  readonly #followed = new Set<string>();

  constructor(
    host: ReactiveControllerHost,
    open: OpenStore,
    openClassroom: OpenClassroom,
    changedWhileHidden: (model: RoomModel) => void,
  ) {
    this.#changedWhileHidden = changedWhileHidden;
    this.#host = host;
    this.#open = open;
    this.#openClassroom = openClassroom;
    host.addController(this);
  }

  hostConnected(): void {
    document.addEventListener('visibilitychange', this.#refresh);
    window.addEventListener(LOCALE_STATUS_EVENT, this.#translate);
  }

  hostDisconnected(): void {
    document.removeEventListener('visibilitychange', this.#refresh);
    window.removeEventListener(LOCALE_STATUS_EVENT, this.#translate);
    this.leave();
  }

  /** Opens the room's store, unless it is already open. */
  show(room: string): void {
    if (this.session.state !== 'none' && this.session.room === room) return;
    this.leave();
    this.#set({ state: 'opening', room, waitsFor: 'storage', slow: false });
    void this.#enter(room, this.#closing.signal);
  }

  retry(): void {
    if (this.session.state !== 'failed' && this.session.state !== 'killed') return;
    const { room } = this.session;
    this.leave();
    this.show(room);
  }

  /** Shows the helpers until they leave. Rejects if they could not be opened. */
  async help(open: (real: Store<unknown>) => Promise<Helpers>): Promise<void> {
    const entered = this.session;
    if (entered.state !== 'open') return;
    const { signal } = this.#closing;
    const helpers = await open(entered.real);
    // The user may have left the room meanwhile, or pressed twice.
    if (signal.aborted || helpers.left.aborted || (this.session.state === 'open' && this.session.helpers))
      return helpers.leave();
    helpers.left.addEventListener('abort', () => this.#attach(entered), { signal });
    this.#attach(entered, helpers);
  }

  /** Ends the node as if the browser had killed this tab. It starts again with the data on its disk. */
  async #die(room: string, store: Store<unknown>): Promise<void> {
    const dead = store.faults.crash();
    this.leave();
    const { signal } = this.#closing;
    this.#set({ state: 'killed', room });
    await dead.catch(() => undefined);
    if (!signal.aborted) this.#again = setTimeout(() => this.retry(), 1000 * outageSeconds);
  }

  /** Closes the store. The node stays in the ring, and continues when the room is shown again. */
  leave(): void {
    this.#closing.abort();
    this.#closing = new AbortController();
    clearTimeout(this.#timer);
    this.#isViewDue = false;
    clearTimeout(this.#again);
    this.#detach();
    if (this.session.state === 'open') {
      this.session.people.dispose();
      this.session.classroom?.dispose();
      this.session.real.close().catch(() => undefined);
    }
    this.session = { state: 'none' };
  }

  async #enter(room: string, signal: AbortSignal): Promise<void> {
    const opening = (change: { slow: true } | { waitsFor: WaitsFor }): void => {
      if (this.session.state === 'opening' && !signal.aborted) this.#set({ ...this.session, ...change });
    };
    const slow = setTimeout(() => opening({ slow: true }), slowAfterMs);
    try {
      this.#splitNote = new SplitNote(room);
      this.#newcomers = new Newcomers();
      const open = () => this.#open(room, signal, (waitsFor) => opening({ waitsFor }));
      const store = await this.#splitNote.guard(open, signal);
      const classroom = isClassRoom(room) ? await this.#classroomOf(room, store) : undefined;
      if (signal.aborted) {
        classroom?.dispose();
        await store.close();
        return;
      }
      this.#attach({ room, real: store, classroom, people: new People(store, this.#refresh) });
    } catch (error) {
      if (signal.aborted) return;
      const again = mayPass(error);
      this.#set({ state: 'failed', room, error, again });
      if (again) this.#again = setTimeout(() => void this.#enter(room, signal), againMs);
    } finally {
      clearTimeout(slow);
    }
  }

  /** A teacher's room is never entered without its rules. */
  async #classroomOf(room: string, store: Store<unknown>): Promise<Authority> {
    try {
      return await this.#openClassroom(room, store, this.#refresh);
    } catch (error) {
      await store.close();
      throw error;
    }
  }

  /** Shows the store of the helpers, or else the room's own. */
  #attach({ room, real, people, classroom }: Entered, helpers?: Helpers): void {
    if (this.session.state === 'open') this.session.cutControl.release();
    this.#detach();
    this.#connecting = new Connecting();
    const store = helpers?.store ?? real;
    const teacher = helpers ? undefined : classroom;
    const authority = teacher ?? { mayCommand: true, configure: store.configure.bind(store) };
    const present = () => (helpers ? [] : people.company().present);
    const cutControl = new CutControl(store, this.#refresh, teacher, present, helpers ? undefined : this.#splitNote);
    const outages = new Outages(store, this.#followed, () => void this.#die(room, real), teacher);
    store.addEventListener('membership', this.#refresh);
    store.addEventListener('alarm', this.#refresh);
    const eventLog = new EventLog(store, this.#refresh);
    const histories = Histories.of(store, this.#closing.signal);
    this.#take({ room, real, people, classroom, helpers, store, authority, cutControl, outages, eventLog, histories });
  }

  #detach(): void {
    if (this.session.state !== 'open') return;
    this.session.cutControl.dispose();
    this.session.outages.dispose();
    this.session.eventLog.dispose();
  }

  /** The model has the names of the tabs in the language of its view. */
  readonly #translate = (): void => {
    if (this.session.state === 'open') this.#take(this.session);
  };

  /** Takes the view again as soon as the least gap allows. */
  readonly #refresh = (): void => {
    if (this.#isViewDue) return;
    this.#schedule(Math.max(0, this.#takenAt + leastGapMs - performance.now()));
    this.#isViewDue = true;
  };

  #schedule(inMs: number): void {
    clearTimeout(this.#timer);
    this.#isViewDue = false;
    this.#timer = setTimeout(() => {
      this.#isViewDue = false;
      if (this.session.state !== 'open') return;
      if (document.hidden) this.#changedWhileHidden(this.#look(this.session).model);
      else this.#take(this.session);
    }, inMs);
  }

  #take(open: Attached): void {
    this.#set({ ...open, state: 'open', ...this.#look(open) });
    this.#schedule(refreshMs);
  }

  #look(open: Attached): Look {
    const { store, cutControl, people, helpers, outages, eventLog } = open;
    const taken = shownView(store);
    this.#takenAt = performance.now();
    const connecting = this.#connecting.note(taken, this.#takenAt);
    const view = withoutExpectedAlarm(taken, connecting);
    people.note(view);
    const cuts = cutControl.state(view);
    const model = roomModel(view, {
      cuts,
      company: helpers ? undefined : people.company(),
      typed: people.names(view),
      simulated: helpers?.nodes,
      realSelf: helpers && open.real.view().self.id,
      newcomer: helpers ? undefined : this.#newcomers.note(view, this.#takenAt),
      connecting,
      outage: outages.latest,
      writerOf: (actor) => people.writerOf(actor) ?? eventLog.writers.get(actor) ?? helperWith(actor, helpers),
      now: this.#takenAt,
    });
    return { view, model, names: model.names, cuts };
  }

  #set(session: RoomSession): void {
    this.session = session;
    this.#host.requestUpdate();
  }
}
