/** Moves between folders without servers. tests/servers/several-keepers.test.ts has running ones, and a real kill. */
import fs from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, expect, test, vi } from 'vitest';
import { KeeperFolder } from '../folder.ts';
import { Labels } from './labels.ts';
import { moveLabels } from './moving.ts';
import { labelOfRoom, Share } from './share.ts';

/** When no step is left, no file is renamed or deleted any longer, as after a kill. */
const disk = vi.hoisted(() => ({ stepsLeft: Number.POSITIVE_INFINITY, isTwoDisks: false }));

vi.mock('node:fs', async (original) => {
  const real = await original<typeof fs>();
  const step = (): void => {
    if (disk.stepsLeft-- <= 0) throw new Error('cut off');
  };
  return {
    ...real,
    fsyncSync() {},
    renameSync(from: string, to: string) {
      if (disk.isTwoDisks && from !== `${to}.new`) throw Object.assign(new Error('another disk'), { code: 'EXDEV' });
      step();
      real.renameSync(from, to);
    },
    rmSync(path: string, options: fs.RmOptions) {
      step();
      real.rmSync(path, options);
    },
  };
});
// Only the locks need SQLite.
vi.mock('../../../node/sqlite/sqlite.ts', () => ({ openSqlite: () => ({ exec() {}, close() {} }) }));

const root = fs.mkdtempSync(join(tmpdir(), 'tabring-'));
afterAll(() => fs.rmSync(root, { recursive: true }));
const newFolder = (): KeeperFolder => new KeeperFolder(fs.mkdtempSync(join(root, 'keeper-')));

const id = '0123456789abcdef';
const record = { app: '', room: 'kitchen', usedAt: 0, keys: 1 };
const label = labelOfRoom(record);
/** A room after a crash. A move does not look into databases. */
const files: Record<string, string> = {
  [`rooms/${id}.room`]: JSON.stringify(record),
  [`rooms/${id}.spare`]: JSON.stringify(record),
  [`rooms/${id}.sqlite`]: 'data',
  [`rooms/${id}.sqlite-wal`]: 'later data',
  [`aside/${id}.2026-damaged/rooms/${id}.sqlite`]: 'earlier data',
};

function filled(folder: KeeperFolder, contents = files): KeeperFolder {
  for (const [path, text] of Object.entries(contents)) {
    fs.mkdirSync(dirname(join(folder.path, path)), { recursive: true });
    fs.writeFileSync(join(folder.path, path), text);
  }
  return folder;
}

function filesIn(folder: KeeperFolder): typeof files {
  const paths = Object.keys(files).filter((path) => fs.existsSync(join(folder.path, path)));
  return Object.fromEntries(paths.map((path) => [path, fs.readFileSync(join(folder.path, path), 'utf8')]));
}

const hasLabel = (folder: KeeperFolder): boolean => folder.exists && new Share(folder).labels().has(label);

function move(from: KeeperFolder, to: KeeperFolder, steps = Number.POSITIVE_INFINITY): Promise<number> {
  disk.stepsLeft = steps;
  return moveLabels(Labels.parse(label) ?? Labels.none, from, to, () => undefined);
}

test.each([
  ['repeated', 'one disk'],
  ['repeated', 'two disks'],
  ['reversed', 'one disk'],
  ['reversed', 'two disks'],
])('a move that is cut off at any step can be %s, on %s', async (remedy, disks) => {
  disk.isTwoDisks = disks === 'two disks';
  let steps = 1;
  for (; steps < 40; steps++) {
    const [one, two] = [filled(newFolder()), newFolder()];
    if (await move(one, two, steps).catch(({ message }) => void expect(message).toBe('cut off'))) break;
    expect([[], [files]], `step ${steps}`).toContainEqual([one, two].filter(hasLabel).map(filesIn));
    const [from, to] = remedy === 'repeated' ? [one, two] : [two, one];
    await move(from, to);
    expect([hasLabel(from), filesIn(from), hasLabel(to), filesIn(to)], `step ${steps}`).toEqual([
      false,
      {},
      true,
      files,
    ]);
  }
  expect(steps).toBeGreaterThan(10);
  expect(steps).toBeLessThan(40);
});

test('a move refuses another unfinished move, the labels of a third keeper, and a second copy', async () => {
  const [one, two, three] = [filled(newFolder()), newFolder(), newFolder()];
  await expect(move(one, two, 8)).rejects.toThrow('cut off');
  await expect(move(one, three)).rejects.toThrow(`repeat "tabring move ${label}`);
  await move(one, two);
  await expect(move(one, three)).rejects.toThrow(`does not have the labels ${label}`);
  filled(one, { ...files, [`rooms/${id}.sqlite`]: 'outdated' });
  await expect(move(one, two)).rejects.toThrow('both folders have the room');
  expect([hasLabel(two), filesIn(two)]).toEqual([true, files]);
});
