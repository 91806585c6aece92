/**
 * If a browser cannot load a module once, it remembers that for as long as the page lives. So all modules must be there
 * at the start, or be loaded right after it.
 */
import { expect, test } from 'vitest';
import { filesIn, read } from './declarations.ts';

const loadedLater = (text: string): string[] => text.match(/(?<!\w)import\(.*?\)/g) ?? [];

test('[HOST-1] library and page load only parts that follow their start unasked', () => {
  const files = ['src', 'web']
    .flatMap((folder) => filesIn(folder, /\.ts$/))
    // Modules for Node are in no page.
    .filter((file) => !file.endsWith('.test.ts') && !file.startsWith('src/node/'));
  expect(files.length).toBeGreaterThan(100);
  const later = Object.fromEntries(files.map((file) => [file, loadedLater(read(file))]));
  const { 'web/main.ts': followed = [], 'src/browser/rooms.ts': ofLibrary, ...others } = later;
  // At the top level of its module.
  expect(ofLibrary).toEqual([/^const \w+ = (import\(.*?\))/m.exec(read('src/browser/rooms.ts'))?.[1]]);
  const unasked = /Promise\.all\(\[(.*?)\]\)/s.exec(read('web/main.ts'))?.[1] ?? '';
  expect(loadedLater(unasked)).toContain("import('./ring/ring.ts')");
  // The gallery is no part of a room.
  expect(followed).toEqual([...loadedLater(unasked), "import('./fixtures/gallery.ts')"]);
  for (const part of Object.values(others).flat()) expect(unasked).toContain(part);
});
