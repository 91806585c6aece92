/** Tells which concurrent versions a node stores, for a test's report. It reads only the node's own disk, so it repairs nothing. */
import type { Store } from '../../api/api.ts';
import { mostSiblingEvents, type SiblingEvent } from '../../api/fault-port.ts';
import type { VersionMetadata } from '../../core/dynamo/version/state.ts';
import { dotName } from '../../core/ids.ts';
import type { StoreParts } from '../store-parts.ts';

/** Reading larger values would slow a test down. */
const mostValueBytes = 16_384;

export function observeSiblings(parts: StoreParts, store: Store<unknown>, tell: (event: SiblingEvent) => void): void {
  let writer = '';
  let told = 0;

  function tellWriter(): void {
    writer = parts.startedNode?.view().self.actor ?? '';
    if (writer) tell({ kind: 'writer', writer });
  }

  store.addEventListener('membership', () => writer || tellWriter());
  store.addEventListener('change', async ({ detail: { key } }) => {
    if (!writer) tellWriter();
    const live = parts.startedNode?.state(parts.names.stored(key)).live ?? [];
    if (live.length < 2 || told++ >= mostSiblingEvents) return;
    // A node may take a new writer name while it runs.
    tellWriter();
    const read = async (version: VersionMetadata) => ({
      dot: dotName(version.dot),
      size: Math.max(0, version.size - parts.cipher.overhead),
      text: await storedText(parts, key, version).catch(() => undefined),
    });
    tell({ kind: 'siblings', key, versions: await Promise.all(live.map(read)) });
  });
}

async function storedText({ host, cipher, names }: StoreParts, key: string, { dot, size }: VersionMetadata) {
  if (size > mostValueBytes) return undefined;
  const [stored] = (await host.ports.storage.read({ id: 0, key: names.stored(key), dots: [dot], withEntry: false }))
    .values;
  return stored && new TextDecoder().decode(cipher.open(key, stored));
}
