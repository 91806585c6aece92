/**
 * Exports up to 1.8.0 have the number of a line's question marks in place of the check mark ([FILE-4]). So only the text of such a line
 * shows whether a code page has garbled it: garbled text turns back into UTF-8 in that page, and other text rarely does.
 */
import { isAscii } from '../record.ts';

/** The characters of the bytes 128 to 255. `TextDecoder` lacks the pages of the console, and some Node versions get 1252 wrong. */
const tables = {
  437: 'ÇüéâäàåçêëèïîìÄÅÉæÆôöòûùÿÖÜ¢£¥₧ƒáíóúñÑªº¿⌐¬½¼¡«»░▒▓│┤╡╢╖╕╣║╗╝╜╛┐└┴┬├─┼╞╟╚╔╩╦╠═╬╧╨╤╥╙╘╒╓╫╪┘┌█▄▌▐▀αßΓπΣσµτΦΘΩδ∞φε∩≡±≥≤⌠⌡÷≈°∙·√ⁿ²■\u00a0',
  737: 'ΑΒΓΔΕΖΗΘΙΚΛΜΝΞΟΠΡΣΤΥΦΧΨΩαβγδεζηθικλμνξοπρσςτυφχψ░▒▓│┤╡╢╖╕╣║╗╝╜╛┐└┴┬├─┼╞╟╚╔╩╦╠═╬╧╨╤╥╙╘╒╓╫╪┘┌█▄▌▐▀ωάέήϊίόύϋώΆΈΉΊΌΎΏ±≥≤ΪΫ÷≈°∙·√ⁿ²■\u00a0',
  775: 'ĆüéāäģåćłēŖŗīŹÄÅÉæÆōöĢ¢ŚśÖÜø£Ø×¤ĀĪóŻżź”¦©®¬½¼Ł«»░▒▓│┤ĄČĘĖ╣║╗╝ĮŠ┐└┴┬├─┼ŲŪ╚╔╩╦╠═╬Žąčęėįšųūž┘┌█▄▌▐▀ÓßŌŃõÕµńĶķĻļņĒŅ’\u00ad±“¾¶§÷„°∙·¹³²■\u00a0',
  850: 'ÇüéâäàåçêëèïîìÄÅÉæÆôöòûùÿÖÜø£Ø×ƒáíóúñÑªº¿®¬½¼¡«»░▒▓│┤ÁÂÀ©╣║╗╝¢¥┐└┴┬├─┼ãÃ╚╔╩╦╠═╬¤ðÐÊËÈıÍÎÏ┘┌█▄¦Ì▀ÓßÔÒõÕµþÞÚÛÙýÝ¯´\u00ad±‗¾¶§÷¸°¨·¹³²■\u00a0',
  852: 'ÇüéâäůćçłëŐőîŹÄĆÉĹĺôöĽľŚśÖÜŤťŁ×čáíóúĄąŽžĘę¬źČş«»░▒▓│┤ÁÂĚŞ╣║╗╝Żż┐└┴┬├─┼Ăă╚╔╩╦╠═╬¤đĐĎËďŇÍÎě┘┌█▄ŢŮ▀ÓßÔŃńňŠšŔÚŕŰýÝţ´\u00ad˝˛ˇ˘§÷¸°¨˙űŘř■\u00a0',
  857: 'ÇüéâäàåçêëèïîıÄÅÉæÆôöòûùİÖÜø£ØŞşáíóúñÑĞğ¿®¬½¼¡«»░▒▓│┤ÁÂÀ©╣║╗╝¢¥┐└┴┬├─┼ãÃ╚╔╩╦╠═╬¤ºªÊËÈ\ufffdÍÎÏ┘┌█▄¦Ì▀ÓßÔÒõÕµ\ufffd×ÚÛÙìÿ¯´\u00ad±\ufffd¾¶§÷¸°¨·¹³²■\u00a0',
  1252: '€\u0081‚ƒ„…†‡ˆ‰Š‹Œ\u008dŽ\u008f\u0090‘’“”•–—˜™š›œ\u009džŸ\u00a0¡¢£¤¥¦§¨©ª«¬\u00ad®¯°±²³´µ¶·¸¹º»¼½¾¿ÀÁÂÃÄÅÆÇÈÉÊËÌÍÎÏÐÑÒÓÔÕÖ×ØÙÚÛÜÝÞßàáâãäåæçèéêëìíîïðñòóôõö÷øùúûüýþÿ',
};

const singleByteLabels = [
  'ibm866',
  'macintosh',
  ...[874, 1250, 1251, 1253, 1254, 1255, 1256, 1257, 1258].map((page) => `windows-${page}`),
];
const doubleByteLabels = ['shift_jis', 'gbk', 'big5', 'euc-kr'];

/** The bytes of each character above ASCII. */
type CodePage = ReadonlyMap<string, readonly number[]>;

const upperHalf = Array.from({ length: 128 }, (_, at) => 128 + at);

function pageOf(label: string): CodePage {
  const decoder = new TextDecoder(label);
  const seconds = doubleByteLabels.includes(label) ? Array.from({ length: 192 }, (_, at) => 64 + at) : [];
  const sequences = upperHalf.flatMap((first) => [[first], ...seconds.map((second) => [first, second])]);
  // Of two sequences for one character, the lower one counts.
  return new Map(sequences.reverse().map((bytes) => [decoder.decode(Uint8Array.from(bytes)), bytes]));
}

let pages: readonly CodePage[] | undefined;

const allPages = (): CodePage[] => [
  ...[...Object.values(tables), String.fromCharCode(...upperHalf)].map(
    (characters) => new Map(Array.from(characters, (character, at) => [character, [128 + at]])),
  ),
  ...[...singleByteLabels, ...doubleByteLabels].map(pageOf),
];

const utf8 = new TextDecoder('utf-8', { fatal: true });

function isUtf8In(page: CodePage, text: string): boolean {
  try {
    // No UTF-8 has the byte 255, so a character that the page lacks fails to decode.
    for (const [run] of text.matchAll(/\P{ASCII}+/gu))
      utf8.decode(Uint8Array.from([...run].flatMap((character) => page.get(character) ?? 255)));
    return true;
  } catch {
    return false;
  }
}

/**
 * A code page turns each character into several, or into East Asian ones, which begin at U+2E80. So a character below those that stands
 * alone has not passed through one. Nor has an emoji from U+1F000 on, which no code page has.
 */
const ungarbled = /(?<!\P{ASCII})[\u00a1-\u2e7f](?!\P{ASCII})|[\u{1f000}-\u{1faff}]/u;

/** The box drawings of the console's other pages, and what Windows puts for bytes that a page lacks. */
const traces = /[\u2500-\u259f\u0080-\u009f\u30fb\p{Co}]/u;

/** `questionMarks`: how many the exported line had. */
export function mayBeGarbled(text: string, questionMarks: number): boolean {
  const hasGainedMarks = text.split('?').length - 1 > questionMarks;
  if (isAscii(text)) return hasGainedMarks;
  if (ungarbled.test(text)) return false;
  // An East Asian page also turns some bytes into question marks.
  if (traces.test(text) || (hasGainedMarks && /[\u2e80-\uffff]/.test(text))) return true;
  pages ??= allPages();
  return pages.some((page) => isUtf8In(page, text));
}
