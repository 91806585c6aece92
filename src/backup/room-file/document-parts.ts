/** An export counts the parts of each document, so that a restore knows whether picked or truncated lines have all of them ([BACK-9]). */
import { documentOf } from '../../store/extensions/document-tools.ts';
import { withMembers } from './record.ts';

export interface ExportedLine {
  readonly key: string;
  readonly text: string;
  readonly isDeleted?: boolean;
}

/** False for the keys that only mark an event of their document. */
export const hasUpdates = (key: string): boolean => !/\/(deleted|restored)-[\d-]+$/.test(key);

const isPart = ({ key, isDeleted }: ExportedLine): boolean =>
  !isDeleted && documentOf(key) !== undefined && hasUpdates(key);

function counted(lines: readonly ExportedLine[]): string[] {
  const parts = lines.filter(isPart).length;
  return lines.map(({ key, text }) => (parts > 0 && documentOf(key) ? withMembers(text, { parts }) : text));
}

/** The keys are in order, so only the lines of one document wait. */
export async function* withParts(lines: AsyncIterable<ExportedLine>): AsyncGenerator<string> {
  const waiting: ExportedLine[] = [];
  let prefix: string | undefined;
  for await (const line of lines) {
    if (prefix === undefined || !line.key.startsWith(prefix)) {
      yield* counted(waiting.splice(0));
      prefix = documentOf(line.key);
    }
    if (prefix === undefined) yield line.text;
    else waiting.push(line);
  }
  yield* counted(waiting);
}
