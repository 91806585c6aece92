/** The output of the commands: counts, progress, and text that comes from other people. */

const number = new Intl.NumberFormat('en');

export const formatted = (amount: number): string => number.format(amount);

export const counted = (amount: number, noun: string): string =>
  `${formatted(amount)} ${noun}${amount === 1 ? '' : 's'}`;

export const messageOf = (error: unknown): string => (error instanceof Error ? error.message : String(error));

/** As JSON escapes a character. */
export const escaped = (character: string): string => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`;

/** One line that cannot steer a terminal or forge a line of a log, whatever names of rooms and keys it has. */
export const printable = (text: string): string => text.replace(/[\p{Cc}\p{Bidi_Control}\u2028\u2029]/gu, escaped);

/** Prints the progress on standard error: in one line of a terminal, else every ten seconds. */
export function progress(): (line: string) => void {
  const { isTTY } = process.stderr;
  let saidAt = isTTY ? 0 : Date.now();
  return (line) => {
    const now = Date.now();
    if (now - saidAt < (isTTY ? 200 : 10_000)) return;
    saidAt = now;
    process.stderr.write(isTTY ? `\r${line}\u001B[K\r` : `${line}\n`);
  };
}

const fileProblems: Readonly<Record<string, string>> = {
  ENOENT: 'there is no such file or folder',
  EISDIR: 'it is a folder',
  EACCES: 'permission denied',
  ENOSPC: 'the disk is full',
};

/** Errors of other kinds come back as they are. */
export function fileError(error: unknown, doing: 'read' | 'write', file: string): unknown {
  const problem = fileProblems[String(Object(error).code)];
  return problem === undefined ? error : new Error(`cannot ${doing} ${file}: ${problem}`, { cause: error });
}

/** For a command that goes on with its other work, and then ends with 1. */
export function reportFailure(what: string, error: unknown): void {
  console.error(printable(`tabring: ${what}: ${messageOf(error)}`));
  process.exitCode = 1;
}
