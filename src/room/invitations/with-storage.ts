/** Undefined if the browser allows no storage, or its storage is full. */
export function withStorage<T>(
  use: (storage: Storage) => T,
  name: 'localStorage' | 'sessionStorage' = 'localStorage',
): T | undefined {
  try {
    return use(globalThis[name]);
  } catch {
    return undefined;
  }
}
