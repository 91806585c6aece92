/** Puts measured figures into a page of the documentation. The text around them stays as it is. */

/** Replaces what is between `<!-- name -->` and `<!-- /name -->`, each on a line of its own. */
export function fill(page: string, name: string, content: string): string {
  const begin = `<!-- ${name} -->`;
  const end = `<!-- /${name} -->`;
  const from = page.indexOf(begin);
  const to = page.indexOf(end);
  if (from < 0 || to < from) throw new Error(`the page has no place named ${name}`);
  return `${page.slice(0, from + begin.length)}\n${content}\n${page.slice(to)}`;
}
