/** Writes the API reference as Markdown, from the types that package.json's `exports` lead to and from their comments. */
import { join } from 'node:path';
import { Application, type Context, Converter, type ProjectReflection, ReflectionKind } from 'typedoc';
import { load as asMarkdown } from 'typedoc-plugin-markdown';
import { entries, reference, root } from './pages.ts';

const classesOf = (project: ProjectReflection) =>
  project.getReflectionsByKind(ReflectionKind.Class).filter((reflection) => reflection.isDeclaration());

const app = await Application.bootstrapWithPlugins({
  name: 'API reference',
  plugin: [asMarkdown],
  entryPoints: entries.map(({ source }) => join(root, source)),
  tsconfig: join(root, 'scripts/tsconfig.lib.json'),
  // `npm run check` finds them, with a newer TypeScript.
  skipErrorChecking: true,
  readme: 'none',
  excludeExternals: true,
  disableSources: true,
  sortEntryPoints: false,
  sort: ['source-order'],
  groupOrder: ['Functions', 'Interfaces', 'Type Aliases', 'Classes', '*'],
  hidePageHeader: true,
  useCodeBlocks: true,
  expandObjects: true,
  indexFormat: 'table',
  parametersFormat: 'table',
  typeDeclarationFormat: 'table',
  interfacePropertiesFormat: 'table',
  classPropertiesFormat: 'table',
  typeAliasPropertiesFormat: 'table',
  tableColumnSettings: { hideDefaults: true, hideInherited: true, hideModifiers: true, hideOverrides: true },
  out: join(root, reference),
});
// Readers of an error need its code and fields, not how it is made.
app.converter.on(Converter.EVENT_RESOLVE_BEGIN, ({ project }: Context) => {
  for (const { children = [] } of classesOf(project).filter(({ name }) => name.endsWith('Error'))) {
    for (const member of children.filter(({ kind }) => kind === ReflectionKind.Constructor))
      project.removeReflection(member);
  }
});
const project = await app.convert();
if (!project) throw new Error('TypeDoc found no API.');
for (const module of project.children ?? []) {
  const file = project.getSymbolIdFromReflection(module)?.packagePath;
  module.name = entries.find(({ source }) => source === file)?.name ?? module.name;
}
// Their bases are not exported.
for (const error of classesOf(project)) {
  delete error.typeHierarchy;
  for (const member of error.children ?? []) {
    delete member.overwrites;
    delete member.inheritedFrom;
  }
}
await app.generateOutputs(project);
