import { onTestFinished } from 'vitest';
import { IdbStorage } from './storage.ts';

/** A storage that closes at the end of the test. An open one would compact later, and the spies of another test would see that. */
export function storageOfTest(...given: ConstructorParameters<typeof IdbStorage>): IdbStorage {
  const storage = new IdbStorage(...given);
  onTestFinished(() => storage.close());
  return storage;
}
