/** Servers that a project starts by its own commands. */
import { spawn } from 'node:child_process';
import { plainEnvironment } from './empty.ts';

interface Serving extends Disposable {
  /** The address that the command has printed. */
  readonly url: string;
  /** All that it has printed on standard error so far. */
  warnings(): string;
  /** Resolves when the command has ended. */
  stop(): Promise<void>;
}

/** Runs the command, with all that it starts, until the result is disposed. */
export async function serving(cwd: string, file: string, ...parameters: readonly string[]): Promise<Serving> {
  const child = spawn(file, parameters, { cwd, env: plainEnvironment, detached: true });
  let said = '';
  let warnings = '';
  child.stderr.on('data', (part) => {
    warnings += part;
  });
  const url = await new Promise<string>((resolve, reject) => {
    child.stdout.on('data', (part) => {
      said += part;
      const [address] = /http:\/\/127\.0\.0\.1:\d+(?=\D)/.exec(said) ?? [];
      if (address !== undefined) resolve(address);
    });
    child.on('error', reject);
    child.on('close', () => reject(new Error(`it ended, and had said: ${said}${warnings}`)));
  });
  let isStopped = false;
  const ended = new Promise<void>((resolve) => child.on('close', () => resolve()));
  function stop(): Promise<void> {
    if (!isStopped && child.pid !== undefined) process.kill(-child.pid, 'SIGTERM');
    isStopped = true;
    return ended;
  }
  return {
    url,
    stop,
    warnings: () => warnings,
    [Symbol.dispose]: () => void stop(),
  };
}
