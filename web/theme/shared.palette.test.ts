import {
  differenceEuclidean,
  filterDeficiencyDeuter,
  filterDeficiencyProt,
  filterDeficiencyTrit,
  oklch,
  parse,
  wcagContrast,
} from 'culori';
import { expect, test } from 'vitest';
import { hueCount } from '../words/animals.ts';
import { colorCount, palette } from './shared.ts';

/** The background of nodes, as in page.css. */
const papers = { light: ['#f8f6f1', '#ffffff'], dark: ['#131514', '#1b1e1c'] };
const schemes = ['light', 'dark'] as const;

test.each(schemes)('the colours of nodes are all different, and stand out from the page: %s', (scheme) => {
  expect(new Set(palette[scheme]).size).toBe(colorCount);
  for (const color of palette[scheme])
    for (const paper of papers[scheme])
      expect(wcagContrast(color, paper), `${color} on ${paper}`).toBeGreaterThanOrEqual(3);
});

test.each(schemes)('the first colours are strong, and at least 30° of hue apart: %s', (scheme) => {
  const colors = palette[scheme].slice(0, hueCount).map((color) => oklch(color));
  for (const color of colors) expect(color?.c).toBeGreaterThan(0.09);
  const hues = colors.map((color) => color?.h ?? 0).toSorted((a, b) => a - b);
  for (const [at, hue] of hues.entries()) expect((hue - (hues.at(at - 1) ?? 0) + 360) % 360).toBeGreaterThan(30);
});

const parsed = (color: string) => parse(color) ?? { mode: 'rgb' as const, r: 0, g: 0, b: 0 };

/** The least difference at which two neighbouring colours can be told apart. */
const apart = 0.03;
const eyes = { red: filterDeficiencyProt(1), green: filterDeficiencyDeuter(1), blue: filterDeficiencyTrit(1) };

test.each(Object.entries(eyes))('eyes that see no %s can tell the colours of any two nodes apart', (_, seen) => {
  const distance = differenceEuclidean('oklab');
  for (const scheme of schemes) {
    for (const [at, one] of palette[scheme].entries())
      for (const other of palette[scheme].slice(at + 1))
        expect(distance(seen(parsed(one)), seen(parsed(other))), `${one} and ${other}`).toBeGreaterThan(apart);
  }
});
