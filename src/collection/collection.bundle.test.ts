import { build } from 'esbuild';
import { expect, test } from 'vitest';

/** The files of this folder that leave code in the bundle of a page with this import. */
async function bundledWith(name: string): Promise<string[]> {
  const { metafile } = await build({
    stdin: {
      contents: `import { ${name} } from '../index.ts'; console.log(${name});`,
      resolveDir: import.meta.dirname,
    },
    bundle: true,
    format: 'esm',
    packages: 'external',
    write: false,
    metafile: true,
  });
  const inputs = Object.values(metafile.outputs).flatMap((output) => Object.keys(output.inputs));
  return inputs.filter((path) => path.includes('src/collection/'));
}

test('a page that does not import collections does not load them', async () => {
  expect(await bundledWith('openStore')).toEqual([]);
  expect(await bundledWith('openCollection')).not.toEqual([]);
});
