/** An export takes the bytes of unreachable files from the backup that it replaces, which may have their last copy. */
import { createReadStream } from 'node:fs';
import { stat } from 'node:fs/promises';
import type { SpareChunks } from '../src/backup/room-file/export-room.ts';
import { parseFile } from '../src/backup/room-file/parse.ts';
import { lineOf } from '../src/backup/room-file/record.ts';
import { nothing } from '../src/core/dynamo/version/state.ts';
import { fileError } from '../src/node/commands/output.ts';
import { encodeToken } from '../src/wire/token.ts';

export const chunksInBackup = (file: string): SpareChunks =>
  async function* (wanted) {
    if (!(await stat(file).catch(() => undefined))?.isFile()) return;
    try {
      for await (const parsed of parseFile(createReadStream(file))) {
        if (!('content' in parsed)) continue;
        const { key, values, history, isUntouched } = parsed.content;
        if (!wanted.has(key) || values.length === 0) continue;
        yield { key, text: lineOf(key, { values, context: encodeToken(key, isUntouched ? history : nothing) }) };
      }
    } catch (error) {
      throw fileError(error, 'read', file);
    }
  };
