import type { TemplateResult } from 'lit';
import { expect, test } from 'vitest';
import { disc, signs } from './disc.ts';
import type { NodeState } from './scene.ts';

/** The drawing as text. */
function written(part: unknown): string {
  if (Array.isArray(part)) return part.map(written).join('');
  if (typeof part !== 'object' || part === null || !('strings' in part))
    return typeof part === 'symbol' ? '' : String(part);
  const { strings, values } = part as TemplateResult;
  return strings.map((text, at) => `${text}${at < values.length ? written(values[at]) : ''}`).join('');
}

const states: readonly NodeState[] = [
  'up',
  'hidden',
  'suspect',
  'unreachable',
  'closed',
  'cut',
  'visitor',
  'out',
  'left',
];

test('each state of a node has a drawing of its own, colours left out', () => {
  const drawings = states.map((state) => {
    const node = { id: 'a', name: 'Otter 47', slot: 3, state };
    return written([disc(node), signs(node, undefined, 'left')]).replace(/data-tone="?\w+"?/g, '');
  });
  expect(drawings[1]).toContain('class="badge"');
  expect(new Set(drawings).size).toBe(states.length);
});
