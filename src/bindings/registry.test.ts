import { expect, test, vi } from 'vitest';
import { Registry } from './registry.ts';

test('an entry closes with its last hold, and a later hold does not bring it back', () => {
  const registry = new Registry({ lingers: false });
  const entry = { close: vi.fn() };
  registry.add(entry);
  const [first, second] = [registry.hold(entry), registry.hold(entry)];
  first();
  first();
  expect(registry.find(() => true)).toBe(entry);
  second();
  const late = registry.hold(entry);
  expect(registry.find(() => true)).toBeUndefined();
  late();
  expect(entry.close).toHaveBeenCalledTimes(1);
});
