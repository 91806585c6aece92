/**
 * If the `#` of a link was encoded on its way, the browser asks the server for the part behind it. This is the address
 * that the link meant. It is relative, since a proxy may serve the page from a folder.
 */
export function decodeFragment(url: string): string | undefined {
  const [, fragment] = /\/%(?:25)*23(.*)$/i.exec(url) ?? [];
  if (fragment === undefined) return undefined;
  const folders = fragment.replace(/\?.*/, '').split('/').length - 1;
  return `${'../'.repeat(folders) || './'}#${fragment}`;
}
