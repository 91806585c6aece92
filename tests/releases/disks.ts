/** The contents of custom storages as earlier builds have left them. README.md has the stories. */
import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import type { Stored } from '../../src/api/ports.ts';
import type { Entry } from '../../src/core/storage.ts';
import type { FileReference } from '../../src/files/index.ts';
import { MemoryDisk } from '../../src/testing/memory-storage.ts';

interface RecordedDisk extends Omit<Stored, 'entries'> {
  /** The values are base64, by the names of their dots. */
  readonly keys: readonly { readonly key: string; readonly entry: Entry; readonly values: Record<string, string> }[];
}

interface Recordings {
  'tabring-1.0.0': Disks<'one' | 'other'>;
  'tabring-336c95d3': Disks<'phone' | 'laptop' | 'keeper'> & { readonly file: FileReference };
  'tabring-1.4.0': Disks<'phone' | 'laptop' | 'absent'>;
  'tabring-1.5.0': Disks<'laptop'>;
}

interface Disks<Name extends string> {
  /** Wall time in ms. */
  readonly at: number;
  readonly disks: Readonly<Record<Name, MemoryDisk>>;
}

export function recordedDisks<Build extends keyof Recordings>(build: Build): Recordings[Build] {
  const file = new URL(`${build}.disks.json.gz`, import.meta.url);
  const { disks, ...rest } = JSON.parse(gunzipSync(readFileSync(file)).toString());
  const filled = Object.entries<RecordedDisk>(disks).map(([name, disk]) => [name, diskOf(disk)]);
  return { ...rest, disks: Object.fromEntries(filled) };
}

function diskOf({ storeId, epoch, history, alive, reaped = [], keys }: RecordedDisk): MemoryDisk {
  const disk = new MemoryDisk(() => storeId);
  disk.apply({ kind: 'epoch', epoch });
  disk.apply({ kind: 'history', history });
  if (alive) disk.apply({ kind: 'alive', alive });
  for (const shard of reaped) disk.apply({ kind: 'reaped', shard });
  for (const { key, entry, values } of keys) {
    const bytes = Object.entries(values).map(
      ([dot, text]) => [dot, new Uint8Array(Buffer.from(text, 'base64'))] as const,
    );
    disk.keys.set(key, { entry, values: new Map(bytes) });
  }
  return disk;
}
