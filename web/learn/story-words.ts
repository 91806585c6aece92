/** The nodes and values of the lessons, which have English names, in the language of the page. */

import { cast } from '../../sim/lessons/recording.ts';
import { translate } from '../language.ts';

export const storyWords: readonly string[] = [...cast, 'cart', 'honey', 'apple', 'pear', 'plum'];

const inTexts = new RegExp(`(?<!\\w)(${storyWords.join('|')})(?!\\w)`, 'g');

/** The text with these words in the language of the page. */
export const translateNames = (text: string): string => text.replace(inTexts, (word) => translate(word));
