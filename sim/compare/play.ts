/** Plays a program in a room, and notes what its users see. */
import { openSync } from '../../src/index.ts';
import { clock, sleep, until, within } from '../histories/platform/clock.ts';
import type { App } from './app.ts';
import { type Fact, neverMs } from './outcome.ts';
import type { Call, Incident, Program, Sequence } from './program.ts';
import type { Room } from './room.ts';
import { type Answer, type Subject, subjectOf } from './subjects.ts';

/** In ms. */
const times = { busy: 12_000, mostForCall: 60_000, settling: 16_000, listening: 4000, jitter: 30 };

const errorName = (error: unknown): string => (error instanceof Error ? error.name : String(error));

export class Play {
  readonly facts: Fact[] = [];
  readonly #program: Program;
  readonly #room: Room;
  readonly #subjects = new Map<Sequence, Subject>();

  constructor(program: Program, room: Room) {
    this.#program = program;
    this.#room = room;
  }

  async run(): Promise<void> {
    const { conditions, incidents } = this.#program;
    await this.#prepare();
    await Promise.all([
      conditions.includes('busy page') && this.#room.keepBusy(times.busy).then(() => sleep(times.busy)),
      conditions.includes('import') && within(times.mostForCall, this.#room.import()),
      ...incidents.map((incident, at) => this.#happen(incident, at)),
      ...[...this.#subjects].map(([sequence, subject]) => this.#call(sequence, subject)),
    ]);
    await sleep(times.settling);
    await this.#lookAtTheEnd();
  }

  /** Ben makes the room and its content. If the list is to be loading, Ada's device comes only after that. */
  async #prepare(): Promise<void> {
    const { conditions, devices, sequences } = this.#program;
    const room = this.#room;
    const isLoading = conditions.includes('loading');
    await room.server.start();
    const ben = await room.join('Ben');
    for (const name of [...['Cleo', 'Dan', 'Eve'].slice(0, devices - 2), ...(isLoading ? [] : ['Ada'])]) {
      await sleep(1000);
      await room.join(name);
    }
    await sleep(conditions.includes('slow line') ? 12_000 : 5000);

    const ada = isLoading ? undefined : await room.app('Ada');
    for (const sequence of sequences)
      this.#subjects.set(
        sequence,
        (ada ?? ben).tab.call(() => subjectOf(sequence, ada)),
      );
    const existing = [...this.#subjects].filter(([{ exists }]) => exists);
    const fill = (at: number) => ben.list.set(`filler-${at}`, { note: 'word '.repeat(300) });
    await ben.tab.do(() =>
      Promise.all([
        ...Array.from({ length: isLoading ? 100 : 0 }, (_, at) => fill(at)),
        ...existing.map(([, subject]) => subject.create(ben)),
      ]),
    );
    for (const app of await room.apps()) {
      await this.#show(app);
      if (conditions.includes('hidden peers') && app !== ada) app.tab.hide();
    }
    await Promise.all([isLoading || room.loadLists(), sleep(3000 + 2000 * Math.random())]);
    if (isLoading) await room.join('Ada');
  }

  async #show(app: App): Promise<void> {
    await app.tab.do(() => Promise.all([...this.#subjects.values()].map((subject) => subject.show?.(app))));
  }

  async #happen(incident: Incident, at: number): Promise<void> {
    await sleep(incident.atMs + times.jitter * Math.random());
    if (incident.name === 'reload') {
      const app = await this.#room.reload('Ada');
      const reads = [...this.#subjects].map(async ([{ id }, subject]) => {
        const value = await this.#read(app, subject);
        this.facts.push({ sequence: id, aspect: 'after a reload', name: `after the reload (${at + 1})`, value });
      });
      await Promise.all([...reads, this.#show(app)]);
    } else if (incident.name === 'arrival') {
      const began = clock.now;
      const app = await this.#room.join(`Newcomer ${at}`);
      const isCurrent = await until(() => this.#state(app).freshness === 'current', times.mostForCall);
      this.facts.push({
        aspect: 'time',
        name: `${app.tab.name} is current`,
        value: isCurrent ? clock.now - began : neverMs,
      });
      await this.#show(app);
    } else await this.#room.suffer(incident);
  }

  async #call({ id, atMs, calls }: Sequence, subject: Subject): Promise<void> {
    await sleep(atMs + times.jitter * Math.random());
    const endings: Promise<void>[] = [];
    for (const [at, call] of calls.entries()) {
      if (call.gapMs > 0) await sleep(call.gapMs);
      const ending = this.#note(id, at, call, await this.#room.app(call.by), subject);
      endings.push(ending);
      if (call.isAwaited) await ending;
    }
    await Promise.all(endings);
  }

  async #note(sequence: number, at: number, { name: call }: Call, app: App, subject: Subject): Promise<void> {
    const began = clock.now;
    const calling = app.tab.do(async (): Promise<Answer | undefined> => subject.calls[call]?.(app, 'abcd'.charAt(at)));
    const ending = calling.then(
      (answer) => answer ?? { result: 'the page closes first' },
      (error): Answer => ({ result: errorName(error) }),
    );
    const answer = await within(times.mostForCall, ending);
    const about = { sequence, call, name: `${at + 1}. ${call}` };
    this.facts.push({ ...about, aspect: 'result', value: answer ? (answer.result ?? 'resolves') : 'never ends' });
    if (answer?.quorum) this.facts.push({ ...about, aspect: 'quorum', value: answer.quorum });
    this.facts.push({ ...about, aspect: 'time', value: answer ? clock.now - began : neverMs });
  }

  async #read(app: App, subject: Subject): Promise<string> {
    const reading = app.tab.do(() => subject.read(app)).catch(errorName);
    return (await within(times.mostForCall, reading)) ?? 'no answer';
  }

  #state(app: App) {
    return app.tab.call(() => openSync(app.store).snapshot());
  }

  async #lookAtTheEnd(): Promise<void> {
    const apps = await this.#room.apps();
    const before = this.#room.bytes;
    await sleep(times.listening);
    const traffic = (1000 * (this.#room.bytes - before)) / times.listening / apps.length;
    this.facts.push({ aspect: 'traffic', name: 'in the end, the room is', value: traffic });
    for (const app of apps) {
      const { saved, freshness } = this.#state(app);
      const status = app.tab.call(() => app.list.snapshot().status);
      this.facts.push({
        aspect: 'state',
        name: `${app.tab.name} says`,
        value: `saved: ${saved}, ${freshness}, ${status}`,
      });
    }
    const reads = [...this.#subjects].map(async ([{ id }, subject]) => {
      const contents = await Promise.all(apps.map((app) => this.#read(app, subject)));
      const each = apps.map(({ tab }, at) => `${tab.name} ${contents[at]}`);
      const value = new Set(contents).size === 1 ? `${contents[0]}` : each.toSorted().join(', ');
      return { id, subject, value };
    });
    for (const { id, subject, value } of await Promise.all(reads)) {
      const isDeleted = (await Promise.all(apps.map((app) => this.#isDeleted(app, subject)))).every(Boolean);
      this.facts.push({ sequence: id, aspect: 'content', name: 'in the end', value, isDeleted });
    }
  }

  async #isDeleted(app: App, subject: Subject): Promise<boolean> {
    const asking = app.tab.do(async () => subject.isDeleted?.(app));
    return (await within(times.mostForCall, asking)) === true;
  }
}
