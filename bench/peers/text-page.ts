/** The script of a page with a Yjs text: opens the room of its address at once, and reports when it has `keys` characters. */
import { Doc, encodeStateAsUpdate, type Text } from 'yjs';
import type { Arrival, Visit } from './contender.ts';

/** Ties the document to the room and the disk. Resolves with a function that waits until all edits so far are stored. */
type Provide = (room: string, signaling: string, doc: Doc) => Promise<() => Promise<unknown>>;

declare global {
  /** Of `measureText`. */
  var typing: {
    readonly text: Text;
    stored(): Promise<unknown>;
    /** The bytes of the document as one update. */
    encoded(): number;
    /** Resolves with true when the text has this length, or with false after `patienceMs`. */
    until(length: number): Promise<boolean>;
  };
}

const patienceMs = 10_000;

export async function measureText(provide: Provide): Promise<void> {
  const script = performance.now();
  const { room, signaling, keys }: Visit = JSON.parse(decodeURIComponent(location.hash.slice(1)));
  const doc = new Doc();
  const text = doc.getText();
  const until = (length: number): Promise<boolean> =>
    new Promise((resolve) => {
      const end = (result: boolean): void => {
        doc.off('afterAllTransactions', check);
        clearTimeout(timer);
        resolve(result);
      };
      const check = (): void => void (text.length >= length && end(true));
      const timer = setTimeout(() => end(false), patienceMs);
      doc.on('afterAllTransactions', check);
      check();
    });
  const stored = await provide(room, signaling, doc);
  const all = (await until(keys)) ? performance.now() : null;
  globalThis.typing = { text, stored, until, encoded: () => encodeStateAsUpdate(doc).length };
  console.log(JSON.stringify({ script, all } satisfies Arrival));
}
