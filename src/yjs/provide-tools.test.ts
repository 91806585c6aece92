/** A page that also has a copy of an earlier release. */
import { afterEach, expect, test, vi } from 'vitest';
import { documentTools, provideDocumentTools } from '../store/extensions/document-tools.ts';
import './provide-tools.ts';

const oldKey = Symbol.for('tabring.documents');
const oldTools = { compare: vi.fn(), contentOf: vi.fn(), textOf: vi.fn() };

afterEach(() => void vi.unstubAllGlobals());

test('[BACK-5] the tabring/yjs of 1.4.0 or 1.5.0 does not replace this one', async () => {
  for (const key of [oldKey, Symbol.for('tabring.documents.2')]) vi.stubGlobal(key, oldTools);
  await expect(documentTools()?.prepare('yjs/note/', new Map())).resolves.toBeUndefined();
});

test('[BACK-5] 1.4.0 uses this tabring/yjs only if it has none of its own', () => {
  const tools = documentTools();
  expect(Reflect.get(globalThis, oldKey)).toHaveProperty('compare', tools?.compare);
  vi.stubGlobal(oldKey, oldTools);
  if (tools) provideDocumentTools(tools);
  expect(Reflect.get(globalThis, oldKey)).toBe(oldTools);
});
