/** A file could not be stored or read. The message says what to do. */
export class FileError extends Error {
  override readonly name = 'FileError';
  readonly code = 'file';
  /**
   * 'too-large': the file is above `maxFileBytes`. 'unreachable': no node within reach has all of it; try again later. 'deleted': a device
   * has deleted it. 'damaged': a part is lost, or does not fit the manifest. 'disk-full', 'keeper-full': this device, or the room's
   * keeper, has no space for it.
   */
  readonly reason: 'too-large' | 'unreachable' | 'deleted' | 'damaged' | 'disk-full' | 'keeper-full';

  constructor(reason: FileError['reason'], message: string, options?: ErrorOptions) {
    super(message, options);
    this.reason = reason;
  }
}

const problems = {
  unreachable: 'is out of reach: try again when a device that has it is open',
  deleted: 'was deleted',
  damaged: 'is damaged: upload it again',
  'disk-full': 'does not fit on this device: free some space, and try again',
  'keeper-full':
    'was not stored, since the room’s keeper is full: delete other files, or ask its operator for more space',
} as const;

export function problemOf({ name }: { name: string }, reason: keyof typeof problems, cause?: unknown): FileError {
  const file = name ? `The file ${JSON.stringify(name)}` : 'The file';
  return new FileError(reason, `${file} ${problems[reason]}.`, cause === undefined ? {} : { cause });
}

/** By name, since the store may come from another copy of the package. */
export const isError = (error: unknown, name: string): boolean => error instanceof Error && error.name === name;
