import { uniformInt } from 'pure-rand/distribution/uniformInt';
import { xoroshiro128plus } from 'pure-rand/generator/xoroshiro128plus';
import { expect, test, vi } from 'vitest';
import { covers, type Seen } from '../../src/core/dynamo/version/seen.ts';
import { type Dot, dotName } from '../../src/core/ids.ts';
import { countOf, minus } from '../../src/history/clocks.ts';
import type { GraphNode, VersionNode } from '../../src/history/graph.ts';
import { historyLimits, isDelete } from '../../src/history/key-history.ts';
import { parentsOf } from '../../src/history/story.ts';
import {
  type AddWinsMap,
  addWinsMap,
  createEditor,
  createSealedSecret,
  exportRoom,
  importRoom,
  openCollection,
  type Store,
} from '../../src/index.ts';
import { internalsOf } from '../../src/store/internals.ts';
import { seenIn } from '../../src/store/requests/answers.ts';
import { heal, idOf, isolate, nobody, ring, until, within } from '../../src/store/store.fixture.ts';
import { isDeletedEverywhere } from '../ring/held-versions.ts';
import { Histories } from './histories.ts';
import { edgesText, labelOf, Writers } from './history-words.ts';
import { rowsOf } from './lanes.ts';
import { LossyMerges } from './lossy-merges.ts';
import { StoredStory } from './stored-story.ts';

const versionsIn = (nodes: readonly GraphNode[]) => nodes.filter((node) => node.kind === 'version');

/** The nodes are called a, b, c and so on. */
function inspect(store: Store<string[]>, all: readonly Store<string[]>[], signal = store.closed) {
  const histories = Histories.of(store, signal);
  const naming = {
    writerOf: (actor: string) => all.map((each) => each.view().self).find((self) => self.actor === actor)?.id,
    names: (node: string) => ({ name: 'abcdef'[all.map(idOf).indexOf(node)] ?? '', slot: 0 }),
  };
  const story = (key: string) => new StoredStory().of(histories, key) ?? nobody();
  /** Each row in words: "D2 b +milk −tea: It replaced D1." */
  const rows = (key: string) => {
    const shown = story(key);
    const writers = new Writers(shown.history, naming);
    return shown.nodes.map((node) => {
      if (node.kind === 'gap') return `gap of ${countOf(node.missed)}`;
      const { added = [], dropped = [] } = shown.changesOf(node) ?? {};
      const changes = [
        ...added.map(({ text }) => `+${text}`),
        ...dropped.flatMap(({ of, parts }) => parts.map(({ text }) => `−${text}@${labelOf(of)}`)),
        ...dropped.flatMap(({ of, doubtful }) => doubtful.map(({ text }) => `−?${text}@${labelOf(of)}`)),
      ];
      const writer = `${isDelete(node.version) ? 'deleted by ' : ''}${writers.of(node.version).name}`;
      return `${[labelOf(node), writer, ...changes].join(' ')}: ${edgesText(node)}`;
    });
  };
  const merges = new LossyMerges();
  const listed = () =>
    merges.of(histories).map(({ key, lost, isCertain }) => `${key}: ${isCertain ? '' : 'maybe '}${lost.join(', ')}`);
  return { histories, story, rows, listed };
}

const settle = () => vi.advanceTimersByTimeAsync(500);

test.each([undefined, createSealedSecret()])(
  'a merge that keeps only the first sibling shows what it has dropped',
  async (secret) => {
    const { opened, a, b, c } = await ring(3, secret ? { secret } : {});
    const { rows, story } = inspect(a, opened);
    const { context } = await within(a.put('list', ['tea']));
    await within(b.put('list', ['tea', 'milk'], { context }));
    await within(c.put('list', ['tea', 'eggs'], { context }));
    await settle();
    await within(b.update('list', (siblings) => siblings.find((list) => list.includes('milk')) ?? []));
    await settle();
    expect(rows('list')).toEqual([
      'D1 a +"tea": It replaced no version.',
      'D2 b +"milk": It replaced D1.',
      'D3 c +"eggs": It replaced D1.',
      'D4 b −"eggs"@D3: It replaced D2 and D3.',
    ]);
    const shown = story('list');
    expect(
      versionsIn(shown.nodes)
        .filter((node) => shown.mentions(node, 'egg'))
        .map(labelOf),
    ).toEqual(['D3', 'D4']);
    expect(rowsOf(shown.nodes).map(({ lane }) => lane)).toEqual([0, 0, 1, 0]);
  },
);

test('a restore is named as one in each tab, and a command has no history', async () => {
  const { opened, a, b } = await ring(3);
  const inspected = [a, b].map((store) => inspect(store, opened));
  const restore = async (): Promise<void> => {
    await a.put('list', ['tea']);
    await a.delete('gone', await a.put('gone', ['jam']));
    let file = '';
    for await (const line of exportRoom(a)) file += line;
    for (const key of ['list', 'gone', '~control/outage']) await a.update(key, () => ['milk']);
    for await (const { status } of importRoom(a, file, { restore: true })) expect(status).toBe('fulfilled');
  };
  await within(restore());
  await settle();
  for (const { rows, histories } of inspected) {
    expect(rows('list').at(-1)).toMatch(/^D3 a restore or import /);
    expect(rows('gone').at(-1)).toMatch(/deleted by a restore or import /);
    expect(histories.get('~control/outage')).toBeUndefined();
  }
});

test('a merge of an item drops the loser of a conflict, but no share of a counter', async () => {
  const { opened, a, b } = await ring(3);
  const { rows } = inspect(a, opened);
  const [ofA, ofB] = await within(Promise.all([openCollection(a, 'poll/'), openCollection(b, 'poll/')]));
  await within(ofA.set('tea', { title: 'Tea', votes: 0 }));
  await settle();
  isolate(opened, b);
  await within(Promise.all([ofA.increment('tea', 'votes', 2), ofA.patch('tea', { title: 'Green' })]));
  await within(Promise.all([ofB.increment('tea', 'votes', 5), ofB.patch('tea', { title: 'Black' })]));
  heal(opened);
  await until(() => ofA.snapshot().items.get('tea')?.votes === 7);
  await within(ofA.patch('tea', { done: true }));
  await settle();
  const merge = rows('poll/tea').at(-1);
  expect(merge).toContain('+votes: 7');
  expect(merge).toContain('−title: "Green"');
  expect(merge).not.toContain('−votes');
});

test('a merge that keeps one of two carts with equal quantities drops the other', async () => {
  const { opened, a } = await ring(1);
  const { rows } = inspect(a, opened);
  const withEgg = (cart = addWinsMap.emptyMap(), editor = 'ann') =>
    addWinsMap.add(cart, 'egg', 1, createEditor(editor)());
  const base = withEgg();
  const { context } = await within(a.put('cart', Object(base)));
  const sides = ['ben', 'cem'].map((editor) => withEgg(base, editor));
  for (const side of sides) await within(a.put('cart', Object(side), { context }));
  await within(a.update('cart', () => Object(sides[0])));
  await settle();
  expect(rows('cart').at(-1)).toBe('D4 a −2 × egg@D3: It replaced D2 and D3.');
});

test('a merge drops nothing that a branch had changed, and adds what it brings back', async () => {
  const { opened, a } = await ring(1);
  const { rows } = inspect(a, opened);
  for (const [key, merged] of Object.entries({ right: ['milk', 'eggs'], wrong: ['tea', 'milk', 'eggs'] })) {
    const { context } = await within(a.put(key, ['tea']));
    for (const side of [['milk'], ['tea', 'eggs']]) await within(a.put(key, side, { context }));
    await within(a.update(key, () => merged));
  }
  expect([rows('right').at(-1), rows('wrong').at(-1)]).toEqual([
    'D4 a: It replaced D2 and D3.',
    'D4 a +"tea": It replaced D2 and D3.',
  ]);
});

test.each([false, true])('the delete of an item names its device (offline: %s)', async (isOffline) => {
  const { opened, a, b, c } = await ring(3);
  const [ann, ben, cem] = await within(Promise.all([a, b, c].map((store) => openCollection(store, 'card/'))));
  await within(cem?.set('1', { title: 'tea', count: 1 }) ?? nobody());
  await within(cem?.patch('1', { count: 2 }) ?? nobody());
  await settle();
  const { rows, histories } = inspect(a, opened);
  if (isOffline) isolate(opened, b);
  await within(ben?.delete('1') ?? nobody());
  expect(isDeletedEverywhere(await within(b.inspect('card/1')))).toBe(!isOffline);
  heal(opened);
  await until(() => !ann?.get('1'));
  await settle();
  expect(histories.deleted('card/')).toEqual(['card/1']);
  expect(rows('card/1')).toEqual([
    'gap of 1',
    'D1 c: It may follow 1 write not recorded here.',
    'D2 deleted by b −title: "tea"@D1 −count: 2@D1: It replaced D1.',
  ]);
});

test('the tombstone of a seeded item is a delete', async () => {
  const { opened, a, b } = await ring(2, { secret: createSealedSecret() });
  const { rows, histories } = inspect(a, opened);
  const cards = await within(openCollection(b, 'card/'));
  await within(cards.seed('1', { title: 'tea' }));
  await within(cards.patch('1', { title: 'green' }));
  await within(cards.delete('1'));
  await settle();
  expect(histories.deleted('card/')).toEqual(['card/1']);
  expect(rows('card/1').at(-1)).toMatch(/^D\d deleted by b −title: "green"/);
});

test('a delete before the inspector was mounted is not blamed on one of its candidates', async () => {
  const { opened, a, b, c } = await ring(3);
  await within(b.put('list', ['tea']));
  await within(c.delete('list'));
  await settle();
  const { rows } = inspect(a, opened);
  await within(a.inspect('list'));
  expect(rows('list').at(-1)).toMatch(/^D1 deleted by (b or c|c or b):/);
});

test('an offline edit of an item branches off where its device was cut off, and the edge is uncertain', async () => {
  const { opened, a, b } = await ring(3);
  const { story } = inspect(a, opened);
  const [ann = nobody(), ben = nobody()] = await within(
    Promise.all([a, b].map((store) => openCollection(store, 'card/'))),
  );
  await within(ann.set('1', { title: 'tea' }));
  await until(() => ben.get('1') !== undefined);
  isolate(opened, b);
  for (const count of [1, 2]) await within(ann.patch('1', { count }));
  await within(ben.patch('1', { title: 'green' }));
  heal(opened);
  await until(() => JSON.stringify(ann.get('1')).includes('green'));
  const shown = story('card/1');
  const offline = versionsIn(shown.nodes)[3] ?? nobody();
  expect(edgesText(offline)).toBe('It may have replaced D1.');
  expect(shown.changesOf(offline)).toMatchObject({ added: [{ text: 'title: "green"' }], isOwn: true });
});

/** Replaces all cuts. Nodes talk if they share a group. */
function split(opened: readonly Store<string[]>[], ...groups: (readonly Store<string[]>[])[]): void {
  heal(opened);
  for (const store of opened) {
    const apart = opened.filter((other) => !groups.some((group) => group.includes(store) && group.includes(other)));
    store.faults.cut(apart.filter((other) => other !== store).map(idOf));
  }
}

const sync = () => vi.advanceTimersByTimeAsync(25_000);

test.each(['before', 'after'])(
  'a version that comes by sync is not blamed, and excuses no merge, if it was written %s its rivals',
  async (order) => {
    const { opened, a, b, c } = await ring(3);
    const { rows, story, listed } = inspect(b, opened);
    const add = (store: Store<string[]>, item: string) =>
      within(store.update('list', (all) => [...(all.find((one) => one.includes('tea')) ?? all[0] ?? []), item]));
    await add(a, 'bread');
    split(opened, [a], [b, c]);
    if (order === 'before') await add(a, 'tea');
    for (const item of ['milk', 'eggs']) await add(b, item);
    if (order === 'after') await add(a, 'tea');
    split(opened, [a, c], [b]);
    await sync();
    split(opened, [a], [b, c]);
    await sync();
    await add(c, 'rum');
    expect(rows('list').slice(3)).toEqual([
      'D4 a +"tea": It may have replaced D2.',
      'D5 c +"rum" −"eggs"@D3 −?"milk"@D3: It replaced D3 and D4.',
    ]);
    const shown = story('list');
    const found = versionsIn(shown.nodes).filter((node) => shown.mentions(node, 'milk'));
    expect(found.map(labelOf)).toEqual(['D2', 'D5']);
    expect(listed()).toEqual(['list: "eggs"']);
  },
);

test('each tab lists the merges that dropped data, and no counter, set or intended removal', async () => {
  const { opened, a, b } = await ring(3);
  const inspectors = opened.map((store) => inspect(store, opened));
  const [ann = nobody(), ben = nobody()] = await within(
    Promise.all([a, b].map((store) => openCollection(store, 'card/'))),
  );
  const cards = ['votes', 'tags', 'title', 'apart'];
  const cart = (store: Store<string[]>, edit: (cart: AddWinsMap, tag: string) => AddWinsMap) =>
    store.update('cart', (all) => Object(edit(addWinsMap.addWins(all.map(Object)), createEditor()())));
  const all = (...edits: Promise<unknown>[]) => within(Promise.all(edits));

  await all(...cards.map((id) => ann.set(id, { title: 'Tea', votes: 0 })), ann.add('tags', 'tags', 'old'));
  await all(...['first', 'removal', 'own-removal'].map((key) => a.put(key, ['tea', 'rum'])));
  await all(cart(a, (cart, tag) => addWinsMap.add(cart, 'egg', 1, tag)));
  await sync();
  isolate(opened, a);
  for (const [store, list, name] of [
    [a, ann, 'ann'],
    [b, ben, 'ben'],
  ] as const) {
    await all(list.increment('votes', 'votes', name === 'ann' ? 2 : 5), list.add('tags', 'tags', name));
    await all(
      list.patch('title', { title: name }),
      list.patch('apart', name === 'ann' ? { title: name } : { votes: 1 }),
    );
    await all(...['first', 'own-removal'].map((key) => store.update(key, () => ['tea', 'rum', name])));
    await all(cart(store, (cart, tag) => addWinsMap.add(cart, name, 1, tag)));
  }
  await all(
    a.update('removal', () => ['tea']),
    b.update('removal', () => ['tea', 'rum', 'milk']),
  );
  heal(opened);
  await sync();
  await all(...cards.map((id) => ben.patch(id, { done: true })), ben.remove('tags', 'tags', 'ann'));
  await all(
    b.update('removal', () => ['tea', 'milk']),
    b.update('own-removal', () => ['tea', 'ann', 'ben']),
  );
  await all(cart(b, (cart) => addWinsMap.remove(cart, 'ann')));
  await settle();
  await all(b.update('first', () => ['tea', 'rum', 'ben']));
  await settle();
  for (const { listed } of inspectors) expect(listed()).toEqual(['first: "ann"', 'card/title: title: "ann"']);
});

test('a tab that has missed earlier writes is sure only of the loss of its own data', async () => {
  const { opened, a, b } = await ring(2);
  for (const value of [['tea', 'rum'], ['tea']]) await within(a.update('list', () => value));
  const inspectors = opened.map((store) => inspect(store, opened));
  isolate(opened, a);
  await within(Promise.all([a.update('list', () => ['tea', 'milk']), b.update('list', () => ['tea', 'eggs'])]));
  heal(opened);
  await sync();
  await within(b.update('list', () => ['tea', 'eggs']));
  await settle();
  expect(inspectors.flatMap(({ listed }) => listed())).toEqual(['list: "milk"', 'list: maybe "milk"']);
});

interface Write {
  readonly dot: Dot;
  readonly context: Seen;
  readonly value: string[] | undefined;
}

/** Random puts and deletes, with fresh, stale and no contexts. Returns them with the contexts that were passed. */
async function randomWrites(seed: number, opened: readonly Store<string[]>[], hasCuts: boolean): Promise<Write[]> {
  const random = xoroshiro128plus(seed);
  const below = (end: number) => uniformInt(random, 0, end - 1);
  const contexts = new Map<Store<string[]>, string>();
  const writes: Write[] = [];
  for (let step = 0; step < 40; step++) {
    const store = opened[below(opened.length)] ?? nobody();
    if (hasCuts && below(5) === 0) {
      heal(opened);
      if (below(2) === 0) isolate(opened, store);
      await vi.advanceTimersByTimeAsync(below(12_000));
    }
    if (below(3) > 0) contexts.set(store, (await within(store.get('list'))).context);
    const context = below(10) > 0 ? contexts.get(store) : undefined;
    const value = context && below(6) === 0 ? undefined : [`${step}`];
    const options = context ? { context } : {};
    const receipt = await within(value ? store.put('list', value, options) : store.delete('list', options));
    const used = seenIn(context, 'list').seen;
    const [[actor, , [seq = 0]] = nobody()] = minus(seenIn(receipt.context, 'list').seen, used);
    writes.push({ dot: [actor, seq], context: used, value });
    contexts.set(store, receipt.context);
  }
  heal(opened);
  await vi.advanceTimersByTimeAsync(25_000);
  return writes;
}

const nameOf = ({ version }: VersionNode) => dotName(version.dot);

test.each([1, 2, 3, 4])(
  'seed %i: at an owner, the edges lead exactly to the latest writes of each context',
  async (seed) => {
    const { opened, a } = await ring(3);
    const { story } = inspect(a, opened);
    const writes = await randomWrites(seed, opened, false);
    const latestIn = (context: Seen) => {
      const seen = writes.filter(({ dot }) => covers(context, dot));
      return seen.filter(({ dot }) => !seen.some((other) => covers(other.context, dot))).map(({ dot }) => dotName(dot));
    };
    const drawn = story('list').nodes.map((node) =>
      node.kind === 'gap'
        ? 'gap'
        : [nameOf(node), node.isCertain, !node.version.deletedBy, parentsOf(node).map(nameOf)],
    );
    expect(drawn).toEqual(writes.map(({ dot, context, value }) => [dotName(dot), true, !!value, latestIn(context)]));
    expect(writes.some(({ context }) => latestIn(context).length > 1)).toBe(true);
  },
);

const seeds = Array.from({ length: Number(process.env.SEEDS ?? 6) }, (_, at) => at + 1);

test.each(seeds)('seed %i: with cuts, no tab draws a certain edge, value or delete that is false', async (seed) => {
  const { opened } = await ring(4);
  const inspectors = opened.map((store) => inspect(store, opened));
  const writes = new Map((await randomWrites(seed, opened, true)).map((write) => [dotName(write.dot), write]));
  let checked = 0;
  for (const [at, { story }] of inspectors.entries()) {
    await within(opened[at]?.inspect('list', { values: true }) ?? nobody());
    const shown = story('list');
    for (const node of versionsIn(shown.nodes)) {
      const { deletedBy, past } = node.version;
      if (deletedBy) expect(deletedBy.map((each) => writes.get(dotName(each))?.value)).toContain(undefined);
      if (deletedBy?.[1]) continue;
      const { context, value } = writes.get(nameOf(node)) ?? nobody();
      expect(shown.contentOf(node.version)?.value ?? value).toEqual(value);
      for (const { to, isCertain } of node.edges) {
        if (!isCertain || to.kind === 'gap' || to.version.deletedBy?.[1]) continue;
        expect(covers(context, to.version.dot), `${nameOf(node)} → ${nameOf(to)}`).toBe(true);
        checked += 1;
      }
      // The drawn clock is the writer's, or says that it is an upper bound.
      expect([nameOf(node), minus(context, past), node.isCertain ? minus(past, context) : []]).toEqual([
        nameOf(node),
        [],
        [],
      ]);
    }
  }
  expect(checked).toBeGreaterThan(20);
});

/** Each write adds a new element, and may remove one. Its merge keeps all siblings or one. Cuts change in stages, so tabs miss versions. */
async function randomEdits(seed: number, opened: readonly Store<string[]>[]): Promise<Write[]> {
  const random = xoroshiro128plus(seed);
  const below = (end: number) => uniformInt(random, 0, end - 1);
  const writes: Write[] = [];
  for (let step = 0; step < 40; step++) {
    if (below(3) === 0) {
      const sides = opened.map(() => below(3));
      split(opened, ...[0, 1, 2].map((side) => opened.filter((_, at) => sides[at] === side)));
      await vi.advanceTimersByTimeAsync(below(15_000));
    }
    const store = opened[below(opened.length)] ?? nobody();
    const { values, context } = await within(store.get('list'));
    const merged = below(2) === 0 ? [...new Set(values.flat())] : (values[below(values.length || 1)] ?? []);
    const value = [...merged.toSpliced(below(3 * merged.length + 1), 1), `${step}`];
    const receipt = await within(store.put('list', value, { context }));
    const used = seenIn(context, 'list').seen;
    const [[actor, , [seq = 0]] = nobody()] = minus(seenIn(receipt.context, 'list').seen, used);
    writes.push({ dot: [actor, seq], context: used, value });
  }
  heal(opened);
  await sync();
  return writes;
}

/** The elements of its parents that a write lacks. `own`: no other branch had seen it without keeping it. `removed`: one has removed it. */
function dropsOf(write: Write, writes: readonly Write[]) {
  const latestOf = (some: readonly Write[]) =>
    some.filter(({ dot }) => !some.some((other) => covers(other.context, dot)));
  const sees = (later: Write) => (earlier: Write) => covers(later.context, earlier.dot);
  const parents = latestOf(writes.filter(sees(write)));
  const has = (element: string) => (each: Write) => each.value?.includes(element);
  const drops = parents.flatMap((parent) =>
    (parent.value ?? [])
      .filter((element) => !has(element)(write))
      .map((element) => {
        const lacking = parents.filter((other) => !has(element)(other));
        const forks = lacking.map((other) => latestOf(writes.filter(sees(parent)).filter(sees(other))));
        return {
          text: `"${element}"`,
          isOwn: !forks.flat().some(has(element)),
          isRemoved: forks.some((bases) => bases.length > 0 && bases.every(has(element))),
        };
      }),
  );
  return {
    own: drops.filter(({ isOwn }) => isOwn).map(({ text }) => text),
    unexcused: drops.filter(({ isRemoved }) => !isRemoved).map(({ text }) => text),
  };
}

test.each(seeds)(
  'seed %i: with heals in stages, a row blames a write only for what it dropped, and hides none of that',
  async (seed) => {
    const { opened } = await ring(4);
    const inspectors = opened.map((store) => inspect(store, opened));
    const writes = await randomEdits(seed, opened);
    const counts = { dropped: 0, missed: 0 };
    for (const { story } of inspectors) {
      const shown = story('list');
      counts.missed += writes.length - shown.history.versions.length;
      for (const node of versionsIn(shown.nodes)) {
        const changes = shown.changesOf(node);
        if (!changes?.isOwn) continue;
        const { own, unexcused } = dropsOf(writes.find(({ dot }) => dotName(dot) === nameOf(node)) ?? nobody(), writes);
        const blamed = changes.dropped.flatMap(({ parts }) => parts.map(({ text }) => text));
        const doubtful = changes.dropped.flatMap(({ doubtful }) => doubtful.map(({ text }) => text));
        expect(unexcused, `blamed: ${labelOf(node)}`).toEqual(expect.arrayContaining(blamed));
        expect([...blamed, ...doubtful], `excused: ${labelOf(node)}`).toEqual(expect.arrayContaining(own));
        counts.dropped += blamed.length;
      }
    }
    expect(Math.min(counts.dropped, counts.missed)).toBeGreaterThan(0);
  },
);

test('a history keeps its latest versions, and the older ones become a gap', async () => {
  const { opened, a } = await ring(1);
  const { story } = inspect(a, opened);
  const write = async () => {
    for (let at = 0; at < historyLimits.versions + 10; at++) await a.update('list', () => [`${at}`]);
  };
  await within(write(), 600_000);
  const [gap, ...versions] = story('list').nodes;
  expect(gap?.kind === 'gap' && countOf(gap.missed)).toBe(10);
  expect(versions.filter(({ edges }) => edges.length === 1)).toHaveLength(historyLimits.versions);
  expect(rowsOf(versions).every(({ lane }) => lane === 0)).toBe(true);
});

test('a refused put is no version, and recording ends with the last inspector', async () => {
  const { opened, a } = await ring(1);
  const mounted = new AbortController();
  const { story } = inspect(a, opened, mounted.signal);
  const puts = await within(Promise.allSettled(Array.from({ length: 150 }, (_, at) => a.put('list', [`${at}`]))));
  const stored = puts.filter(({ status }) => status === 'fulfilled').length;
  expect(stored).toBeLessThan(puts.length);
  expect(story('list').nodes).toHaveLength(stored);
  mounted.abort();
  await within(a.delete('list'));
  expect(story('list').nodes).toHaveLength(stored);
});

test('an error of the recording does not stop the store', async () => {
  const { a } = await ring(1);
  const complaint = vi.spyOn(console, 'error').mockImplementation(() => undefined);
  const steps = () => ({ ...internalsOf(a).steps(), state: nobody });
  Histories.of(Object.assign({ closed: a.closed }, { '~internals': { ...internalsOf(a), steps } }), a.closed);
  await within(a.put('list', ['tea']));
  expect((await within(a.get('list'))).values).toEqual([['tea']]);
  expect(complaint).toHaveBeenCalledOnce();
  complaint.mockRestore();
});
