/**
 * Tells the files of a build from other answers of its host. The build, the service worker and `tabring check` share these rules.
 * A file's revision is the beginning of its SHA-256. Hosts add scripts to HTML and minify it, so a page also names its revision in a stamp.
 */

export interface BuiltFile {
  /** Relative to the service worker. */
  readonly url: string;
  readonly revision: string;
  /** Whether a deployment may change the file after the build. */
  readonly editable?: boolean;
}

/** In hexadecimal digits. */
export const revisionLength = 16;

export const stampName = 'tabring-revision';

export const isPage = (path: string): boolean => /\.html?$/i.test(path);

export async function revisionOf(content: ArrayBuffer): Promise<string> {
  const hash = new Uint8Array(await crypto.subtle.digest('SHA-256', content), 0, revisionLength / 2);
  // The service worker is one classic script, so it can share no library with the page.
  return Array.from(hash, (byte) => byte.toString(16).padStart(2, '0')).join('');
}

export async function isContentOf({ url, revision }: BuiltFile, content: ArrayBuffer): Promise<boolean> {
  if (isPage(url) && new TextDecoder().decode(content).includes(revision)) return true;
  return (await revisionOf(content)) === revision;
}

/** A host answers with a page if it lacks the file, or wants a login. */
export const mayBeEdited = ({ editable }: BuiltFile, { headers }: Response): boolean =>
  editable === true && !headers.get('Content-Type')?.startsWith('text/html');

/** Some hosts compress pictures again, so a picture with other bytes may still be that of the build. */
export const mayBeRecoded = ({ url }: BuiltFile, { headers }: Response): boolean =>
  /\.(png|jpe?g|gif|webp|avif|svg|ico)$/i.test(url) && headers.get('Content-Type')?.startsWith('image/') === true;
