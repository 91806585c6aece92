/** Gives the files of a build the revisions by which its service worker verifies them. */
import { createHash } from 'node:crypto';
import { isPage, revisionLength, stampName } from '../wire/revision.ts';

const stamp = new RegExp(`<meta name="${stampName}" content="\\w+">`);
/** The stamp follows these: a byte order mark, and the tags that must come first. */
const beginning = /^(?:\xEF\xBB\xBF|\s|<!--.*?-->|<(?:\?xml|!doctype|html|head|meta\s+charset)\b[^>]*>)*/is;

const revisionOf = (content: Buffer): string =>
  createHash('sha256').update(content).digest('hex').slice(0, revisionLength);

/**
 * Returns the file's revision, and for a page its content with the stamp. The revision is that of the content without a stamp, so a copy that
 * another plugin has compressed before is still right.
 */
export function revise(name: string, content: Buffer): { revision: string; stamped?: Buffer } {
  if (!isPage(name)) return { revision: revisionOf(content) };
  // Latin-1 keeps the bytes of any encoding.
  const text = content.toString('latin1').replace(stamp, '');
  const revision = revisionOf(Buffer.from(text, 'latin1'));
  const isFragment = name !== 'index.html' && !/<(!doctype|html|head|body)\b/i.test(text);
  if (isFragment) return { revision };
  const stamped = text.replace(beginning, `$&<meta name="${stampName}" content="${revision}">`);
  return { revision, stamped: Buffer.from(stamped, 'latin1') };
}
