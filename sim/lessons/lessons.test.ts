/** The sentences of a lesson match what its nodes hold, store and send. */
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { lessons } from './lessons.ts';
import type { NodeMoment } from './moment.ts';
import { type LessonStep, type Recording, record } from './recording.ts';
import { differs } from './trees.ts';

const recordings = new Map(lessons.map((lesson) => [lesson.name, record(lesson)]));

function recorded(name: string): Recording {
  const recording = recordings.get(name);
  if (recording === undefined) throw new Error(`there is no lesson ${name}`);
  return recording;
}

/** The step with this text. */
function stepOf(name: string, words: string): LessonStep {
  const [step, ...more] = recorded(name).steps.filter(({ text }) => text.includes(words));
  if (step === undefined || more.length > 0) throw new Error(`${more.length + 1} steps say “${words}”`);
  return step;
}

const endOf = ({ moments }: LessonStep): readonly NodeMoment[] => moments.at(-1)?.nodes ?? [];

/**
 * The values on each node at the end of a step: `apple`, `apple | pear` for siblings, `gone` if it only remembers
 * names.
 */
const held = (step: LessonStep): Record<string, string> =>
  Object.fromEntries(
    endOf(step)
      .filter(({ copies, remembers }) => copies.length > 0 || remembers)
      .map(({ name, copies }) => [name, copies.map(({ value }) => value).join(' | ') || 'gone']),
  );

const said = ({ rows }: LessonStep): string =>
  rows.map((row) => (row.kind === 'done' ? `${row.who}: ${row.text}` : row.text)).join('\n');

const onThree = (value: string) => ({ Ant: value, Bee: value, Cat: value });

describe.each(lessons)('$title', ({ name, question, rules }) => {
  const { steps } = recorded(name);

  test('each step begins as the last one ended, so going back shows the same', () => {
    for (const [at, step] of steps.entries()) {
      const before = steps[at - 1];
      if (before === undefined) continue;
      expect([step.from, step.moments[0]]).toEqual([before.at, before.moments.at(-1)]);
      expect(step.moments.map((moment) => moment.at)).toEqual(
        step.moments.map((moment) => moment.at).toSorted((a, b) => a - b),
      );
    }
  });

  test('a step is told in one or two short sentences', () => {
    for (const { text } of steps) {
      expect(text.length, text).toBeLessThanOrEqual(125);
      expect(text.match(/[.?]( |$)/g)?.length ?? 0, text).toBeLessThanOrEqual(3);
    }
  });

  test('its question can be answered wrongly and rightly, and says why', () => {
    const { answer, outcome, cast } = recorded(name);
    const choices: readonly string[] = question.choices ?? cast;
    expect(choices).toEqual(expect.arrayContaining([...answer]));
    expect(answer.length).toBeGreaterThan(0);
    expect(answer.length).toBeLessThan(choices.length);
    expect(outcome).toMatchObject({ text: question.right, from: steps.at(-1)?.at });
  });

  test('its rules are in the specification, and in the tests that it names', () => {
    const specification = readFileSync('docs/SPEC.md', 'utf8');
    for (const { id, test: file } of rules) {
      expect(specification).toContain(`**[${id}]** `);
      expect(readFileSync(file, 'utf8')).toContain(`[${id}]`);
    }
  });
});

test('a lesson told twice is the same', () => {
  for (const lesson of lessons.slice(0, 2)) expect(record(lesson)).toEqual(recorded(lesson.name));
});

test('[RING-3] the walk: the nodes that are named as owners get the apple, the one that took it does not', () => {
  const owners = ['Ant', 'Bee', 'Cat'];
  const third = stepOf('walk', 'Then comes Cat').key?.walk ?? [];
  expect(third.filter(({ role }) => role === 'primary').map(({ node }) => node)).toEqual(owners);
  expect(stepOf('walk', 'Bee. It keeps the second').key).toMatchObject({ walk: third, met: 2 });
  expect(said(stepOf('walk', 'sends the apple to all three'))).toContain(
    'Elk → Ant Bee Cat: store: cart {Elk:1 "apple"}',
  );
  expect(held(stepOf('walk', 'have the apple on their disks'))).toEqual(onThree('apple'));
  const { answer, outcome } = recorded('walk');
  const table = outcome.owners;
  const { partition = 0, walk = [] } = outcome.key ?? {};
  const asked = walk.filter(({ role }) => role === 'primary').map(({ node }) => node);
  expect(asked).not.toEqual(owners);
  expect(asked).toEqual([0, 1, 2].map((at) => table[(partition + at) % table.length]));
  expect(asked.toSorted()).toEqual(answer);
});

test('[RING-3] [MEM-7] order: the tabs that are skipped share a browser with an owner, or are new', () => {
  const { walk = [] } = stepOf('order', 'continues to Cat').key ?? {};
  expect(walk.slice(0, 4).map(({ node, role, reason = '' }) => [node, role, reason])).toEqual([
    ['Dog', 'primary', ''],
    ['Ant', 'skipped', 'same zone as stop 1'],
    ['Elk', 'skipped', 'on probation'],
    ['Bee', 'primary', ''],
  ]);
  const { browsers } = recorded('order');
  expect([browsers.get('Ant'), browsers.get('Bee')]).toEqual([browsers.get('Dog'), browsers.get('Elk')]);
  expect(held(stepOf('order', 'two copies are left'))).toEqual({ Dog: 'apple', Bee: 'apple', Cat: 'apple' });
  expect(recorded('order').answer.toSorted()).toEqual(['Ant', 'Bee', 'Cat']);
});

test('[PUT-3] [PUT-4] quorum: the receipts say on how many disks it is, and whether they are enough', () => {
  const early = stepOf('quorum', 'sending copies');
  expect(held(early)).toEqual({ Ant: 'apple' });
  expect(early.messages.filter(({ arrivedAt = 0 }) => arrivedAt > early.at).map(({ to }) => to)).toEqual([
    'Bee',
    'Cat',
  ]);
  expect(said(stepOf('quorum', 'We get a receipt'))).toContain('Ant → client: on disk at Ant Bee, quorum met');
  const slow = stepOf('quorum', 'connection to Cat is slow');
  expect(said(slow)).toContain('quorum met');
  expect(held(slow)).toEqual({ Ant: 'pear', Bee: 'pear', Cat: 'apple' });
  expect(held(stepOf('quorum', 'Cat has the pear, too'))).toEqual(onThree('pear'));
  expect(said(stepOf('quorum', 'R = 2'))).toMatch(/"pear", .* from Ant Bee$/);
  const alone = stepOf('quorum', 'the receipt is honest');
  expect(said(alone)).toContain('on disk at Ant, UNDER quorum of 2');
  expect(alone.moments.at(-1)?.cuts).toHaveLength(4);
  const healed = stepOf('quorum', 'The connection is back');
  expect([held(healed), healed.moments.at(-1)?.cuts]).toEqual([onThree('plum'), []]);
});

test('[HINT-1] hint: the stand-in has the copy while the owner is away, and the owner has it at the end', () => {
  expect(stepOf('hint', 'lost on the way').messages).toContainEqual(
    expect.objectContaining({ to: 'Cat', type: 'store', arrivedAt: undefined }),
  );
  const kept = stepOf('hint', 'That is called a hint');
  expect(held(kept)).toEqual({ Ant: 'apple', Bee: 'apple', Dog: 'apple' });
  expect(endOf(kept).map(({ name, isOpen, keptFor }) => [name, isOpen, keptFor.join()])).toEqual([
    ['Ant', true, ''],
    ['Bee', true, ''],
    ['Cat', false, ''],
    ['Dog', true, 'Cat'],
    ['Elk', true, ''],
  ]);
  expect(said(stepOf('hint', 'stays an owner'))).toContain('Ant Bee Dog Elk: Cat is unreachable');
  const back = stepOf('hint', 'opened again');
  expect([held(back).Cat, endOf(back).every(({ isOpen }) => isOpen)]).toEqual([undefined, true]);
  expect(held(stepOf('hint', 'hands over'))).toEqual(onThree('apple'));
});

test('[VER-2] siblings: D1 to D5 have the writers and contexts of Figure 3, and both siblings stay until the merge', () => {
  const [d3, d4] = ['apple, pear, plum', 'apple, pear, honey'];
  const onOwners = (value: string) => ({ Sx: value, Sy: value, Sz: value });
  expect(held(stepOf('siblings', 'That is D3'))).toMatchObject({ Sy: d3, Sz: 'apple, pear' });
  expect(held(stepOf('siblings', 'D4 knows nothing'))).toMatchObject({ Sy: d3, Sz: d4 });
  expect(held(stepOf('siblings', 'as siblings'))).toEqual(onOwners(`${d3} | ${d4}`));
  expect(said(stepOf('siblings', 'gets both'))).toContain('context Sx:1-2 Sy:1 Sz:1');
  const merged = stepOf('siblings', 'replaces both');
  expect(held(merged)).toEqual(onOwners('apple, pear, plum, honey'));
  expect(
    merged.writes?.map(({ dot, context }) => [dot.join(), ...context.map(([actor, , spans]) => `${actor} ${spans}`)]),
  ).toEqual([
    ['Sx,1'],
    ['Sx,2', 'Sx 1,1'],
    ['Sy,1', 'Sx 1,2'],
    ['Sz,1', 'Sx 1,2'],
    ['Sx,3', 'Sx 1,2', 'Sy 1,1', 'Sz 1,1'],
  ]);
});

test('[DEL-1] [DEL-2] delete: the apple comes back with its node, and goes again; in the end it is forgotten', () => {
  expect(held(stepOf('delete', 'remember both IDs'))).toEqual({ Ant: 'gone', Bee: 'gone', Cat: 'apple', Dog: 'gone' });
  expect(held(stepOf('delete', 'Cat comes back')).Cat).toBe('apple');
  expect(held(stepOf('delete', 'So it was deleted'))).toEqual(onThree('gone'));
  expect(said(stepOf('delete', 'stays deleted'))).toContain('Dog → client: deleted');
  expect(held(stepOf('delete', 'eventually forgotten'))).toEqual({});
});

test('[AE-1] repair: the two nodes whose trees are drawn descend along the one hash that differs, and send one key', () => {
  const differing = (words: string) =>
    stepOf('repair', words).trees?.levels.map(({ places }) => [places.filter(differs).length, places.length]);
  expect(differing('Equal roots mean')).toEqual([
    [0, 1],
    [0, 4],
  ]);
  expect(held(stepOf('repair', 'copy for Cat is lost'))).toEqual({ Ant: 'plum', Bee: 'plum', Cat: 'pear' });
  expect(differing('copy for Cat is lost')).toEqual([[1, 1]]);
  expect(differing('list the keys')).toEqual([
    [1, 1],
    [1, 4],
    [1, 3],
    [1, 2],
  ]);
  const { trees } = stepOf('repair', 'list the keys');
  expect(trees?.nodes).toEqual(['Bee', 'Cat']);
  expect(trees?.levels.at(-1)?.places.find(differs)).toEqual({ name: 'cart', hashes: ['Ant:2', 'Ant:1'] });
  const descent = ['compare their roots', 'one leaf differs', 'list the keys', 'nothing else']
    .flatMap((words) => stepOf('repair', words).rows)
    .flatMap((row) => (row.kind === 'done' && row.who.includes('→') ? `${row.who}: ${row.text}` : []));
  expect(descent.filter((line) => !/^(Bee → Cat|Cat → Bee)/.test(line))).toEqual([]);
  expect(descent.join('\n')).toMatch(/leaves below 1 branch\?.*: 3 leaves.*keys of 1 leaf\?/s);
  expect(descent.filter((line) => line.includes('you lack:'))).toEqual([expect.stringMatching(/^Bee → Cat.*"plum"/)]);
  expect(differing('nothing else')).toEqual([[0, 1]]);
  expect(stepOf('repair', 'keep comparing').messages).toEqual([]);
});

test('[AE-1] repair: the drawn root is the one that the node itself has', () => {
  const before = stepOf('repair', 'keep comparing').trees?.levels[0]?.places[0]?.hashes[0];
  // Bee has missed the put of this step.
  expect(stepOf('repair', 'copy for Bee is lost').roots?.get('Bee')).toBe(before);
});

test('[GET-2] repair: the get sends the apple to the owner that has answered without it', () => {
  expect(held(stepOf('repair', 'Dog reads the cart'))).toEqual({ Ant: 'apple', Bee: 'plum', Cat: 'apple' });
  expect(said(stepOf('repair', 'Dog reads the cart'))).toMatch(/Dog → Bee: read repair.*Dog → client: "apple"/s);
  expect(held(stepOf('repair', 'called read repair'))).toEqual(onThree('apple'));
});

test('[MEM-2] [XFER-1] gossip: the news goes from tab to tab, and only the keys of the new tab move', () => {
  const { steps, answer } = recorded('gossip');
  const knowing = (step: LessonStep) =>
    endOf(step).flatMap(({ name, members }) => (members.includes('Elk') ? name[0] : []));
  expect(steps.map((step) => knowing(step).join(''))).toEqual(['', 'E', 'AE', 'ABE', 'ABCDE', 'ABCDE']);
  expect(said(stepOf('gossip', 'That is gossip'))).toContain('Ant → Bee: news: Elk joins');
  expect(said(stepOf('gossip', 'passes it on'))).toContain('Bee → Cat Dog: news: Elk joins');
  const [before, after] = [stepOf('gossip', 'Four tabs'), stepOf('gossip', 'move to Elk')];
  const keysOf = (step: LessonStep) => endOf(step).map(({ keys }) => keys);
  const moved = keysOf(after).at(-1) ?? [];
  expect(keysOf(before).flat()).toHaveLength(16);
  expect(moved).toHaveLength(3);
  expect(keysOf(after).slice(0, -1)).toEqual(
    keysOf(before)
      .slice(0, -1)
      .map((keys) => keys.filter((key) => !moved.includes(key))),
  );
  expect(after.owners.filter((owner, at) => owner !== before.owners[at])).toEqual(['Elk', 'Elk', 'Elk']);
  expect(answer).toEqual(['Cat']);
});

/** The answer to the question of a lesson, and the messages of its nodes. */
const asked = (name: string) => [recorded(name).answer, said(recorded(name).outcome)] as const;

test('[PUT-3] quorum, asked: the receipt names the disks that have it, and not the slow one', () => {
  expect(asked('quorum')).toEqual([['Ant', 'Cat'], expect.stringMatching(/on disk at Ant Cat, quorum met.*$/)]);
});

test('[HINT-1] hint, asked: each absent owner has a stand-in of its own', () => {
  expect(asked('hint')).toEqual([
    ['Dog', 'Elk'],
    expect.stringContaining('Dog keeps it for Ant, Elk keeps it for Bee'),
  ]);
});

test('[VER-2] siblings, asked: the later one does not replace what its writer had not read', () => {
  expect(asked('siblings')[0].toSorted()).toEqual(['apple', 'honey']);
});

test('[DEL-1] delete, asked: when that node is back the value is gone there, too', () => {
  expect(asked('delete')[0]).toEqual(['Bee']);
  const lesson = lessons.find(({ name }) => name === 'delete');
  if (!lesson) throw new Error('there is a lesson of deletes');
  const happens: typeof lesson.question.happens = (telling) => {
    lesson.question.happens(telling);
    telling.cluster.world.start(telling.cast.b);
    telling.cluster.wait(3000);
  };
  expect(record({ ...lesson, question: { ...lesson.question, happens } }).answer).toEqual([]);
});

test('[AE-1] repair, asked: the one copy that is left is enough for the other owners', () => {
  expect(asked('repair')).toEqual([['Ant', 'Bee', 'Cat'], expect.stringContaining('Cat → Ant: you lack')]);
});

test('[HOLD-1] [HOLD-3] visits: the list reaches all five, and no more than two are open at a time', () => {
  const list = 'apple, pear';
  expect(held(stepOf('visits', 'not synced yet'))).toEqual({ Ant: 'apple' });
  expect(held(stepOf('visits', 'Dog gets the apple'))).toEqual({ Ant: 'apple', Dog: 'apple' });
  expect(held(stepOf('visits', 'adds a pear'))).toEqual({ Ant: 'apple', Dog: list });
  expect(held(stepOf('visits', 'Neither is an owner'))).toEqual({ Ant: 'apple', Dog: list, Elk: list });
  expect(held(stepOf('visits', 'have not met Ant'))).toMatchObject({ Ant: 'apple', Bee: list, Cat: list });
  expect(held(stepOf('visits', 'All five'))).toEqual({ ...onThree(list), Dog: list, Elk: list });
  const { steps, outcome, answer } = recorded('visits');
  const open = [...steps.slice(2), outcome].flatMap(({ moments }) =>
    moments.map(({ nodes }) => nodes.filter(({ isOpen }) => isOpen).length),
  );
  expect(Math.max(...open)).toBe(2);
  const owners = stepOf('visits', 'Neither is an owner').key?.walk.filter(({ role }) => role === 'primary');
  expect(owners?.map(({ node }) => node)).toEqual(['Ant', 'Bee', 'Cat']);
  expect(answer).toEqual(['Cat', 'Elk']);
});
