/** The history of a lesson's key, for the view that the inspector uses too. A lesson knows the context of every put. */
import type { LessonWrite } from '../../sim/lessons/recording.ts';
import { withDot } from '../../src/history/clocks.ts';
import type { Content } from '../../src/history/contents.ts';
import { KeyHistory } from '../../src/history/key-history.ts';
import { Story } from '../../src/history/story.ts';
import type { Naming } from '../history/history-words.ts';
import { translateNames } from './story-words.ts';
import { slotOf } from './view.ts';

/** The values of lessons are lists of words. */
function contentOf(stored: Uint8Array): Content {
  const text = translateNames(new TextDecoder().decode(stored));
  return { value: text, text, parts: text.split(', ').map((word) => ({ text: word })) };
}

export function storyOf(writes: readonly LessonWrite[]): Story {
  const history = new KeyHistory();
  for (const { dot, context, value } of writes) {
    history.write({ dot, value }, context, false);
    history.whole({ seen: withDot(context, dot), live: [{ dot }] });
  }
  return new Story(history, contentOf);
}

/** In a recording, a writer has the name of its node. */
export const lessonNaming: Naming = {
  writerOf: (actor) => actor,
  names: (node) => ({ name: translateNames(node), slot: slotOf(node) }),
};
