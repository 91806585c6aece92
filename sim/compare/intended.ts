/** The differences from the last release that are meant. Recording a release empties this list. */
import type { Difference } from './differences.ts';

interface Intended {
  /** The first words of its line in the changelog. */
  readonly changelog: string;
  readonly covers: (difference: Difference) => boolean;
}

export const intended: readonly Intended[] = [];
