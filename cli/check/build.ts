/** Downloads the page's build as its service worker does: one wrong file keeps all devices on their old build. */
import { type BuiltFile, isContentOf, mayBeEdited, mayBeRecoded, stampName } from '../../src/wire/revision.ts';
import type { Finding } from './finding.ts';

/** In ms. A file may have 10 MB. */
const downloadMs = 30_000;

async function download(url: URL): Promise<{ response: Response; content: ArrayBuffer; text: string } | undefined> {
  try {
    const response = await fetch(url, { signal: AbortSignal.timeout(downloadMs) });
    const content = await response.arrayBuffer();
    return response.ok ? { response, content, text: new TextDecoder().decode(content) } : undefined;
  } catch {
    return undefined;
  }
}

/** Only files of the worker's own host, whatever its list says. */
const filesIn = (worker: string): BuiltFile[] =>
  Array.from(
    worker.matchAll(/\{"url":"(\.\/[^"]+)","revision":"(\w+)"(,"editable":true)?\}/g),
    ([, url = '', revision = '', mark]) => ({ url, revision, editable: mark !== undefined }),
  );

/** Finds nothing if the page has no worker of `precache` beside it. `dialed`: the server that the check takes for the page's. */
export async function* checkBuild(base: URL, html: string, dialed: URL | undefined): AsyncGenerator<Finding> {
  if (!html.includes(stampName)) return;
  const files = filesIn((await download(new URL('offline.js', base)))?.text ?? '');
  if (files.length === 0) return;
  const servers = new Set<string>();
  for (const file of files) {
    const url = new URL(file.url, base);
    const found = await download(url);
    const mayDiffer = found && (mayBeRecoded(file, found.response) || mayBeEdited(file, found.response));
    if (!found || !(mayDiffer || (await isContentOf(file, found.content)))) {
      const fault = found ? 'differs from the built file' : 'is not served';
      const fix =
        'upload the whole build, and purge your CDN\'s cache. If a later step changes the file, name it in the option "editable" of precache';
      yield { verdict: 'FAIL', subject: 'build', text: `${url.href} ${fault}, so devices do not install it: ${fix}` };
      return;
    }
    const code = found.text.replace(/<!--.*?-->/gs, '');
    for (const [server] of code.matchAll(/(?<=["'`])wss?:\/\/\w[\w.:/-]*/g)) servers.add(server);
  }
  yield { verdict: 'ok', subject: 'build', text: `all ${files.length} files match offline.js` };
  for (const server of servers) {
    if (dialed === undefined || dialed.href.startsWith(server)) continue;
    const text = `the page's code names ${server}: if it passes that to openStore, check again with --signaling ${server}`;
    yield { verdict: 'note', subject: 'build', text };
  }
}
