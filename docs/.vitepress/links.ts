/**
 * Links as GitHub follows them: from file to file, with GitHub's anchors. A file that is no page is shown as its path, or is a
 * link if the repository has an address. Invariant: a link that leads nowhere ends the build.
 */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join, posix, relative, sep } from 'node:path';
import type { MarkdownRenderer } from 'vitepress';
import { addressOf, reference, root } from './pages.ts';

const { repository } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));

/** Where people can read the repository's files, without a slash at its end; undefined: nowhere. */
export const repositoryAddress: string | undefined =
  process.env.REPOSITORY_URL ?? repository?.url?.replace(/^git\+|\.git$/g, '');

/** The anchor of a heading. */
export const slugify = (heading: string): string =>
  heading
    .toLowerCase()
    .replaceAll(/[^\p{L}\p{N}\s_-]/gu, '')
    .replaceAll(' ', '-');

const withSlashes = (path: string): string => path.replaceAll(sep, '/');

/** The page that shows a file or folder of the repository. */
function pageFor(path: string): string | undefined {
  // On GitHub its comments are the reference.
  if (path === 'src/api/api.ts') return `${reference}/README.md`;
  return [path, posix.join(path, 'README.md')].find((file) => file.endsWith('.md') && existsSync(join(root, file)));
}

export function followLinks(md: MarkdownRenderer): void {
  md.core.ruler.push('links-of-the-repository', ({ tokens, env, Token }) => {
    const file = withSlashes(relative(root, env.realPath ?? env.path));
    for (const { children } of tokens) {
      for (const [at, token] of (children ?? []).entries()) {
        const href = token.attrGet('href');
        if (token.type !== 'link_open' || !href || /^(#|\/|\w+:)/.test(href)) continue;
        const [target = '', anchor] = href.split('#');
        const path = posix.join(posix.dirname(file), decodeURI(target));
        const page = pageFor(path);
        if (page) token.attrSet('href', `/${addressOf(page)}${anchor === undefined ? '' : `#${anchor}`}`);
        else if (!existsSync(join(root, path))) throw new Error(`${file} links to ${href}, which is not there.`);
        else if (repositoryAddress) token.attrSet('href', `${repositoryAddress}/blob/HEAD/${path}`);
        else {
          const end = children?.findIndex(({ type }, other) => other > at && type === 'link_close') ?? at;
          children?.splice(at, end - at + 1, Object.assign(new Token('code_inline', 'code', 0), { content: path }));
        }
      }
    }
  });
}

/** Ends the build if a built page links to a page or heading that is not there. VitePress checks neither headings nor the sidebar. */
export function checkLinks({ outDir, site }: { outDir: string; site: { base: string } }): void {
  const files = readdirSync(outDir, { recursive: true, encoding: 'utf8' }).filter((file) => file.endsWith('.html'));
  const pages = new Map(files.map((file) => [site.base + withSlashes(file), readFileSync(join(outDir, file), 'utf8')]));
  const isAlive = (page: string, path: string, anchor?: string): boolean => {
    const text = pages.get(path === '' ? page : path.replace(/\/$/, '/index.html'));
    return text?.includes(anchor === undefined ? '' : ` id="${decodeURIComponent(anchor)}"`) ?? false;
  };
  const dead = [...pages].flatMap(([page, text]) =>
    [...text.matchAll(/<a [^>]*?href="([^":#]*)(?:#([^"]+))?"/g)]
      .filter(([, path = '', anchor]) => !isAlive(page, path, anchor))
      .map(([, path, anchor]) => `${page} links to ${path}${anchor === undefined ? '' : `#${anchor}`}`),
  );
  if (dead.length > 0) throw new Error(`These links lead nowhere:\n${dead.join('\n')}`);
}
