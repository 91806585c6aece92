import { build } from 'esbuild';
import { expect, test } from 'vitest';

/** Whether a page with these imports has code of collections in its bundle. */
async function loadsCollections(names: string, entry: string): Promise<boolean> {
  const { metafile } = await build({
    stdin: {
      contents: `import { ${names} } from './${entry}'; console.log(${names});`,
      resolveDir: import.meta.dirname,
    },
    bundle: true,
    format: 'esm',
    packages: 'external',
    write: false,
    metafile: true,
  });
  const inputs = Object.values(metafile.outputs).flatMap((output) => Object.entries(output.inputs));
  return inputs.some(([path, { bytesInOutput }]) => path.includes('src/collection/') && bytesInOutput > 0);
}

test.each([
  ['react.ts', 'useStore, useKey, usePresence', 'useCollection'],
  ['lit.ts', 'StoreController, KeyController, PresenceController', 'CollectionController'],
])('of %s, a page with %s does not load collections', async (entry, others, ofCollections) => {
  expect(await loadsCollections(others, entry)).toBe(false);
  expect(await loadsCollections(ofCollections, entry)).toBe(true);
});
