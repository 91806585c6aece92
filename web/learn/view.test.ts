/** Each step of a lesson shows what its sentence says. */
import { expect, test } from 'vitest';
import { lessons } from '../../sim/lessons/lessons.ts';
import { type LessonStep, record } from '../../sim/lessons/recording.ts';
import { stopsOf } from '../picture/band.ts';
import { signOf } from '../picture/band-drawing.ts';
import { answerText, momentAt } from './view.ts';

const recordings = new Map(lessons.map((lesson) => [lesson.name, record(lesson)]));
const stepsOf = (name: string): readonly LessonStep[] => recordings.get(name)?.steps ?? [];

/** The signs of the walk at the end of the step. */
function signsOf(step: LessonStep): string {
  const { nodes } = momentAt(step, step.at);
  const isOpen = (name: string): boolean => nodes.some((node) => node.name === name && node.isOpen);
  const stops = step.key ? stopsOf(step.key, step.owners, isOpen) : [];
  return stops.map((stop) => `${stop.node} ${signOf(stop)}`).join(', ');
}

function lookOf(step: LessonStep): string {
  const { nodes, cuts } = momentAt(step, step.at);
  const underWay = step.messages.filter(({ arrivedAt = 0 }) => arrivedAt > step.at);
  const drawing = step.trees ?? step.writes?.length ?? [step.key?.partition, signsOf(step), step.owners, underWay];
  return JSON.stringify([drawing, nodes, cuts, step.answer]);
}

test('the page stands still only at a step that tells of no event', () => {
  const still = [...recordings.values()].flatMap(({ steps }) =>
    steps.filter((step, at) => steps.slice(0, at).slice(-1).map(lookOf).includes(lookOf(step))),
  );
  expect(still.map(({ text }) => text)).toEqual([
    expect.stringContaining('They share a ring of 16 partitions'),
    expect.stringContaining('Cat stays an owner'),
    expect.stringContaining('While the roots are equal'),
  ]);
});

test('each stop of a walk appears with its sentence', () => {
  expect(stepsOf('order').slice(0, 6).map(signsOf)).toEqual([
    '',
    'Dog 1',
    'Dog 1, Ant ×',
    'Dog 1, Ant ×, Elk ×',
    'Dog 1, Ant ×, Elk ×, Bee 2',
    'Dog 1, Ant ×, Elk ×, Bee 2, Ant ×, Bee ×, Cat 3',
  ]);
  expect(recordings.get('order')?.young).toEqual(new Set(['Elk']));
  expect(stepsOf('hint').find((step) => signsOf(step).includes('Dog +'))?.text).toContain(
    'The next tab on the walk is Dog',
  );
});

test('a step that tells of a receipt or a read shows it', () => {
  const answers = [...recordings.values()].flatMap(({ steps }) =>
    steps.filter(({ text }) => /receipt|reads/.test(text)).map(({ answer }) => answer && answerText(answer)),
  );
  expect(answers).toEqual([
    'Receipt: saved at Ant and Bee',
    'Receipt: saved at Ant and Bee',
    'Dog reads: “pear”',
    'Receipt: saved at Ant, under quorum',
    'Sx reads: “apple, pear, plum” and “apple, pear, honey”',
    'Dog reads: no value',
    'Dog reads: “apple”',
  ]);
});
