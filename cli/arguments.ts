/** Reads the arguments of a command. The invariant: an argument is used or refused, and never ignored. */
import { type ParseArgsConfig, parseArgs } from 'node:util';
import { UsageError } from '../src/node/commands/usage-error.ts';

/** As `parseArgs`, which would take the last of two values for one option. Throws a UsageError. */
export function readArguments<const C extends ParseArgsConfig>(config: C): ReturnType<typeof parseArgs<C>> {
  try {
    const given = new Set<string>();
    const loose: ParseArgsConfig = config;
    for (const token of parseArgs({ ...loose, tokens: true }).tokens) {
      if (token.kind !== 'option' || token.value === undefined || config.options?.[token.name]?.multiple) continue;
      if (given.has(token.name)) throw new Error(`--${token.name} is given twice: it takes one value`);
      given.add(token.name);
    }
    return parseArgs(config);
  } catch (error) {
    throw new UsageError(error instanceof Error ? error.message : String(error));
  }
}

/** The message does not quote an argument that may have a secret. */
export function unusedArgument(argument: string, why: string): UsageError {
  const name = /#|%23|s=/.test(argument) ? 'a further link' : `the argument "${argument}"`;
  return new UsageError(`${name} is not used: ${why}`);
}
