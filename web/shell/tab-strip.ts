/** This tab's title and icon. The tab strip shows only the start of a title, so the side and the name come first. */

import { msg, str } from '@lit/localize';
import { sideLetter } from '../state/network-partition.ts';
import type { RoomModel } from '../state/room-model.ts';
import { colorCount, palette } from '../theme/shared.ts';
import type { Theme } from './theme-choice.ts';

let plainIcon: string | undefined;

/** `model`: undefined while the page shows no room. */
export function showInTabStrip(page: string, model: RoomModel | undefined, theme: Theme): void {
  const title = model ? `${labelOf(model)} · ${page}` : page;
  // This runs with each view, and the browser repaints whatever is set, even to the same value.
  if (document.title !== title) document.title = title;
  const link = document.querySelector<HTMLLinkElement>('link[rel=icon]');
  if (!link) return;
  plainIcon ??= link.href;
  const icon = model ? iconOf(model, theme) : plainIcon;
  if (link.href !== icon) link.href = icon;
}

function labelOf({ you: { name }, cut }: RoomModel): string {
  if (!cut) return name;
  return cut.side === undefined ? msg(str`Cut off: ${name}`) : msg(str`Side ${sideLetter(cut.side)}: ${name}`);
}

/** A disc in the tab's colour with its initials; in a split, a square with the letter of its side. */
function iconOf({ you: { slot, initials }, cut }: RoomModel, theme: Theme): string {
  const [letters, radius, size] = cut?.side === undefined ? [initials, 16, 17] : [sideLetter(cut.side), 4, 26];
  const text = Array.from(letters, (letter) => `&#${letter.codePointAt(0)};`).join('');
  const isDark = theme === 'dark' || (theme !== 'light' && matchMedia('(prefers-color-scheme: dark)').matches);
  const svg = `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 32 32">
    <rect width="32" height="32" rx="${radius}" fill="${palette[isDark ? 'dark' : 'light'][slot % colorCount]}"/>
    <text x="16" y="16" dy=".35em" text-anchor="middle" font-family="sans-serif" font-weight="700" font-size="${size}" fill="${isDark ? '#000' : '#fff'}">${text}</text>
  </svg>`;
  return `data:image/svg+xml,${encodeURIComponent(svg)}`;
}
