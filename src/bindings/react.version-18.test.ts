// @vitest-environment happy-dom
/** The hooks in the oldest React that supports them. */
import { version } from 'react';
import { expect, test, vi } from 'vitest';
import './react.test.ts';
import '../../tests/stores/bindings/react-collections.test.ts';

vi.mock('react', () => vi.importActual('../../tests/package/node_modules/react'));
vi.mock('react-dom/client', () => vi.importActual('../../tests/package/node_modules/react-dom/client'));
vi.mock('react-dom/server', () => vi.importActual('../../tests/package/node_modules/react-dom/server'));

test('this is React 18', () => expect(version).toMatch(/^18\./));
