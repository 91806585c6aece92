/** A step of a recording as a picture, two carts and a sentence. Invariant: what the recording tab could not know is shown as unknown. */
import { msg, str } from '@lit/localize';
import { asName } from '../own-name.ts';
import type { Flight, SceneLink, SceneNode } from '../picture/scene.ts';
import { listed } from '../words.ts';
import type { RecordedStep, SplitRecording } from './recording.ts';

const sentences: Readonly<Record<RecordedStep['kind'], (own: string) => string>> = {
  together: () => msg('All tabs are connected, and share one cart.'),
  cut: () => msg('The network is cut. Neither side reaches the other.'),
  changed: (own) => msg(str`The cart changes on the side of ${own}. The other side cannot see that yet.`),
  healed: () => msg('The network is back. The tabs tell each other what they have missed…'),
  merged: () => msg('The changes of the other side have arrived. The cart now has the changes of both.'),
};

export function viewOfStep({ tabs, owners, steps }: SplitRecording, at: number) {
  const { kind = 'together', ms = 0, lines = [], messages = [] } = steps[at] ?? {};
  const isCut = kind === 'cut' || kind === 'changed';
  const isBehindCut = (place: number): boolean => isCut && tabs[place]?.isFar === true;
  const names = tabs.map(({ name }) => asName(name));
  const [own = ''] = names;
  const nodes = tabs.map(
    ({ slot }, place): SceneNode => ({
      id: `${place}`,
      name: names[place] ?? '',
      slot,
      isSelf: place === 0,
      state: isBehindCut(place) ? 'cut' : 'up',
    }),
  );
  const links = nodes
    .slice(1)
    .map(({ id }): SceneLink => ({ from: '0', to: id, state: isBehindCut(+id) ? 'cut' : 'open' }));
  const flights = messages.map(
    ([from, to]): Flight => ({
      from: `${from}`,
      to: `${to}`,
      kind: 'store',
      sentAt: 0,
      arrivesAt: 1,
      isLost: isBehindCut(to),
    }),
  );
  const namesOn = (isFar: boolean): string => listed(names.filter((_, place) => tabs[place]?.isFar === isFar));
  // The other side's cart is known from the moment at which it is on its way.
  const next = steps[at + 1];
  const theirs = kind === 'changed' ? undefined : kind === 'healed' && next ? next.theirs : lines;
  return {
    scene: { nodes, links, flights, owners: owners.map((place) => (place < tabs.length ? `${place}` : '')) },
    time: kind === 'together' ? msg('Before:') : msg(str`After ${Math.round(ms / 1000)} s:`),
    sentence:
      kind === 'healed' && !next
        ? msg('The network is back, and the other side gets the changes.')
        : sentences[kind](own),
    sides: [
      { title: namesOn(false), lines, unknown: '' },
      { title: namesOn(true), lines: theirs, unknown: msg(str`${own} cannot see this cart now.`) },
    ],
  };
}
