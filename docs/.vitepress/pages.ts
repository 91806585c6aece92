/** The pages of the site: the Markdown files of the repository, and the API reference. The sidebar has the tables of pages of the guide, OPERATION, the README and the design. */
import { readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { fileURLToPath } from 'node:url';

export const root = fileURLToPath(new URL('../..', import.meta.url));

/** The API reference as Markdown, which `reference.ts` writes. Git ignores it. */
export const reference = 'site/reference';

/** `docs/GUIDE.md` is the page `GUIDE.md` of the site, and the README is the first one. */
export const addressOf = (file: string): string =>
  file.replace(/^(docs|site)\//, '').replace(/(^|\/)README\.md$/, '$1index.md');

const { name: packageName, exports } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));

/**
 * The modules that an application can import, such as `tabring/react`, each with its source: `lib/src/index.d.ts` is
 * made from `src/index.ts`.
 */
export const entries = Object.entries<{ types: string }>(exports).map(([path, { types }]) => ({
  name: posix.join(packageName, path),
  source: types.replace('./lib/', '').replace('.d.ts', '.ts'),
}));

interface Row {
  readonly text: string;
  readonly link: string;
  readonly collapsed?: boolean;
  readonly items?: Row[];
}

interface Group {
  readonly text: string;
  readonly items: Row[];
}

/** One group for each table of pages in the file. Throws if it has none. */
function groupsIn(file: string): [Group, ...Group[]] {
  const groups: Group[] = [];
  const linkTo = (path: string): string => `/${addressOf(posix.join(posix.dirname(file), path))}`;
  for (const line of readFileSync(join(root, file), 'utf8').split('\n')) {
    const [, heading] = /^\| ([^[|]+?) \| *\|$/.exec(line) ?? [];
    const [, name, path] = /^\| \[(.+?)\]\((.+?)\) \| .* \|$/.exec(line) ?? [];
    if (heading) groups.push({ text: sentenceCase(heading), items: [] });
    else if (name && path) groups.at(-1)?.items.push({ text: sentenceCase(name), link: linkTo(path) });
  }
  const [first, ...others] = groups;
  if (!first) {
    throw new Error(`${file} has no table of pages: one whose heading is "| Building with Tabring | |", for example`);
  }
  return [first, ...others];
}

export function sidebar(): Group[] {
  const [building, ...others] = groupsIn('README.md');
  const items = entries.map(({ name }) => ({ text: name, link: `/reference/${name}/` }));
  building.items.push({ text: 'API reference', link: '/reference/', collapsed: true, items });
  return [
    ...groupsIn('docs/GUIDE.md'),
    ...groupsIn('docs/OPERATION.md'),
    building,
    ...others,
    ...groupsIn('docs/design/README.md'),
  ];
}

/** `GUIDE` as `Guide`. */
const sentenceCase = (text: string): string =>
  text.charAt(0).toUpperCase() + (text === text.toUpperCase() ? text.slice(1).toLowerCase() : text.slice(1));
