/**
 * Undoes what happens when a program reads UTF-8 in an old code page and saves the result: "ö" becomes "├╢" or "Ã¶". Windows
 * PowerShell does so with the output of a command, and with a file that has no byte order mark.
 */

/** The characters of the bytes 128 to 255. `TextDecoder` lacks the pages of the console, and some Node versions get 1252 wrong. */
const tables = {
  437: 'ÇüéâäàåçêëèïîìÄÅÉæÆôöòûùÿÖÜ¢£¥₧ƒáíóúñÑªº¿⌐¬½¼¡«»░▒▓│┤╡╢╖╕╣║╗╝╜╛┐└┴┬├─┼╞╟╚╔╩╦╠═╬╧╨╤╥╙╘╒╓╫╪┘┌█▄▌▐▀αßΓπΣσµτΦΘΩδ∞φε∩≡±≥≤⌠⌡÷≈°∙·√ⁿ²■\u00a0',
  850: 'ÇüéâäàåçêëèïîìÄÅÉæÆôöòûùÿÖÜø£Ø×ƒáíóúñÑªº¿®¬½¼¡«»░▒▓│┤ÁÂÀ©╣║╗╝¢¥┐└┴┬├─┼ãÃ╚╔╩╦╠═╬¤ðÐÊËÈıÍÎÏ┘┌█▄¦Ì▀ÓßÔÒõÕµþÞÚÛÙýÝ¯´\u00ad±‗¾¶§÷¸°¨·¹³²■\u00a0',
  852: 'ÇüéâäůćçłëŐőîŹÄĆÉĹĺôöĽľŚśÖÜŤťŁ×čáíóúĄąŽžĘę¬źČş«»░▒▓│┤ÁÂĚŞ╣║╗╝Żż┐└┴┬├─┼Ăă╚╔╩╦╠═╬¤đĐĎËďŇÍÎě┘┌█▄ŢŮ▀ÓßÔŃńňŠšŔÚŕŰýÝţ´\u00ad˝˛ˇ˘§÷¸°¨˙űŘř■\u00a0',
  1252: '€\u0081‚ƒ„…†‡ˆ‰Š‹Œ\u008dŽ\u008f\u0090‘’“”•–—˜™š›œ\u009džŸ\u00a0¡¢£¤¥¦§¨©ª«¬\u00ad®¯°±²³´µ¶·¸¹º»¼½¾¿ÀÁÂÃÄÅÆÇÈÉÊËÌÍÎÏÐÑÒÓÔÕÖ×ØÙÚÛÜÝÞßàáâãäåæçèéêëìíîïðñòóôõö÷øùúûüýþÿ',
};

const labels = ['ibm866', 'macintosh', 'windows-1250', 'windows-1251', 'windows-1253', 'windows-1254', 'windows-1257'];

/** The byte of each character above ASCII. */
type CodePage = ReadonlyMap<string, number>;

let pages: readonly CodePage[] | undefined;

function allPages(): CodePage[] {
  const upperHalf = Uint8Array.from({ length: 128 }, (_, at) => 128 + at);
  const latin1 = String.fromCharCode(...upperHalf);
  const decoded = labels.map((label) => new TextDecoder(label).decode(upperHalf));
  return [...Object.values(tables), latin1, ...decoded].map(
    (characters) => new Map(Array.from(characters, (character, at) => [character, 128 + at])),
  );
}

const aboveAscii = /[\u0080-\uffff]+/g;
const utf8 = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true });

/** The texts that a code page turns into this one. Text that was never garbled rarely has any, and ASCII has none. */
export function ungarbled(text: string): string[] {
  if (text.search(aboveAscii) < 0) return [];
  pages ??= allPages();
  return pages.flatMap((page) => {
    // No UTF-8 has the byte 255, so a character that the page lacks fails to decode.
    const decode = (run: string): string =>
      utf8.decode(Uint8Array.from(run, (character) => page.get(character) ?? 255));
    try {
      return [text.replace(aboveAscii, decode)];
    } catch {
      return [];
    }
  });
}

/**
 * Whether a result of `ungarbled` is more than chance: it has only Latin or Cyrillic letters, or characters of three or more bytes.
 * "Íñigo" is valid UTF-8 in code page 850 too, but there it stands for a Hebrew accent.
 */
export const isPlausible = (text: string): boolean => !/[\u0080-\u009f\u0180-\u03ff\u0460-\u1fff]/.test(text);
