/** The menu's view of the room's space, and of its unused files. */
import { html, nothing } from 'lit';
import { openSync, type RoomSpace, roomSpace, type Store } from '../../src/index.ts';
import type { FileCleanup, UnusedFile } from '../../src/store/extensions/file-cleanup.ts';
import { forElementsOf } from '../../src/store/internals.ts';
import type { Menu, View } from './view.ts';

const isKept = (store: Store<unknown>): boolean => openSync(store).snapshot().keeper !== 'none';

export const hasSpaceView = (store: Store<unknown>): boolean =>
  ['connected', 'full'].includes(openSync(store).snapshot().keeper) || forElementsOf(store).fileCleanup !== undefined;

const view = (content: View['content']): View => ({ title: 'space', content });

const bytesOf = (files: readonly UnusedFile[]): number => files.reduce((sum, { size }) => sum + size, 0);

export async function showSpace(menu: Menu, store: Store<unknown>, signal: AbortSignal): Promise<void> {
  menu.show(view(({ words }) => html`<p>${words.say('checking')}</p>`));
  const offer = menu.options?.readOnly ? undefined : forElementsOf(store).fileCleanup;
  const [space, unused] = await Promise.all([roomSpace(store, { signal }), offer?.find(signal)]);
  menu.show(
    view((menu) => [isKept(store) ? meter(menu, space) : nothing, offer ? unusedFiles(menu, offer, unused) : nothing]),
  );
}

function meter({ words: { say, bytes } }: Menu, space: RoomSpace | undefined) {
  if (space === undefined) return html`<p>${say('spaceUnknown')}</p>`;
  const { usedBytes, limitBytes } = space;
  return html`<label>${say('spaceUsed', { used: bytes(usedBytes), limit: bytes(limitBytes) })}
    <meter max=${limitBytes} high=${0.8 * limitBytes} value=${usedBytes}></meter></label>`;
}

function unusedFiles({ words, button, show }: Menu, offer: FileCleanup, unused: readonly UnusedFile[] | undefined) {
  const { say, bytes } = words;
  if (!unused?.length) return html`<p>${say(unused ? 'noUnusedFiles' : 'unusedUnknown')}</p>`;
  const free = async (signal: AbortSignal): Promise<void> => {
    const freed = await offer.free(unused, signal);
    const rest = freed.length < unused.length ? say('freedPartly') : nothing;
    show(view(() => html`<p>${say('freed', { size: bytes(bytesOf(freed)) })} ${rest}</p>`));
  };
  return html`<p>${say('unusedFiles')}</p>
    <ul tabindex="0">${unused.map(({ name, size }) => html`<li><bdi>${name || '…'}</bdi> (${bytes(size)})</li>`)}</ul>
    <p>${say('freeNote')}</p>
    ${button(say('free', { size: bytes(bytesOf(unused)) }), free, 'danger')}`;
}
