import { describe, expect, test } from 'vitest';
import { Fanout } from './fanout.ts';

const preference = { primaries: ['a', 'b', 'c'], fallbacks: ['d', 'e', 'f'] };
const allPrompt = { isLate: () => false, isSilent: () => false };
const fanout = (...absent: string[]) => new Fanout(preference, (node) => !absent.includes(node), allPrompt);
const asked = (of: Fanout) => of.targets.map(({ node, hintFor }) => [node, ...hintFor].join(' for '));

describe('the nodes that a request asks', () => {
  test('the primaries, and for each absent one the next reachable fallback', () => {
    expect(asked(fanout())).toEqual(['a', 'b', 'c']);
    expect(asked(fanout('b'))).toEqual(['a', 'c', 'd for b']);
    expect(asked(fanout('b', 'c', 'd'))).toEqual(['a', 'e for b', 'f for c']);
  });

  test('[PUT-4] if no owner is within reach, the last fallback node holds for all that are left', () => {
    expect(asked(fanout('a', 'b', 'c', 'e', 'f'))).toEqual(['d for a for b for c']);
    expect(asked(fanout('a', 'b', 'c', 'd'))).toEqual(['e for a', 'f for b for c']);
    // An owner within reach gets the write anyway, so it stands in for no other owner.
    expect(asked(fanout('b', 'c', 'd', 'e'))).toEqual(['a', 'f for b']);
  });

  test('[PUT-3] no node is asked twice, and only its first answer counts', () => {
    const of = fanout();
    expect(of.add({ node: 'a', primary: false, hintFor: [] })).toBeUndefined();
    expect(of.answered('a')?.node).toBe('a');
    expect(of.answered('a')).toBeUndefined();
    expect(of.answered('stranger')).toBeUndefined();
    expect(of.failed('b')?.node).toBe('d');
    expect(of.failed('b')).toBeUndefined();
    expect(of.addSubstitute('c')?.node).toBe('e');
    expect(of.addSubstitute('c')).toBeUndefined();
    expect(asked(of)).toEqual(['a', 'b', 'c', 'd for b', 'e for c']);
  });

  test('[GET-3] a fallback node that fails is followed by the next one, for the same owner', () => {
    const of = fanout();
    expect(of.failed('b')).toMatchObject({ node: 'd', hintFor: ['b'] });
    expect(of.failed('d')).toMatchObject({ node: 'e', hintFor: ['b'] });
    expect(of.failed('e')).toMatchObject({ node: 'f', hintFor: ['b'] });
    expect(of.failed('f')).toBeUndefined();
    expect(of.waiting.map(({ node }) => node)).toEqual(['a', 'c']);
  });

  test('[MEM-3] a node that was suspected since the request began is not asked', () => {
    const suspected = new Set<string>();
    const of = new Fanout(preference, (node) => !suspected.has(node), allPrompt);
    of.askFirst(1, ({ node }) => node.charCodeAt(0));
    suspected.add('b').add('d');
    expect(of.addSubstitute('a')).toMatchObject({ node: 'e', hintFor: ['b'] });
    expect(of.addAlternates().map(({ node }) => node)).toEqual(['c']);
    expect(of.failed('c')?.node).toBe('f');
    expect(of.failed('f')).toBeUndefined();
  });
});
