/** Saves the export of a room as a download. */
import type { RoomExport } from '../../src/index.ts';
import { fileNameOf } from './file-name.ts';

/** In characters. So much text becomes a blob, which a browser may keep on disk. */
const partLength = 4_000_000;

/** `onProgress` gets the share that is done, from 0 to 1. */
export async function saveRoom(room: string, lines: RoomExport, onProgress: (done: number) => void): Promise<void> {
  const parts: Blob[] = [];
  let text = '';
  for await (const line of lines) {
    text += line;
    if (text.length >= partLength) {
      parts.push(new Blob([text]));
      text = '';
    }
    onProgress(lines.keys / Math.max(1, lines.total));
  }
  const link = document.createElement('a');
  link.href = URL.createObjectURL(new Blob([...parts, text], { type: 'application/jsonl' }));
  link.download = fileNameOf(room, new Date());
  link.click();
  // The browser begins to save it when this task has ended.
  setTimeout(() => URL.revokeObjectURL(link.href), 60_000);
}
