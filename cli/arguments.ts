/** Reads the arguments of a command. The invariant: an argument is used or refused, and never ignored. */
import { type ParseArgsConfig, parseArgs } from 'node:util';
import { UsageError } from '../src/node/commands/usage-error.ts';

/** The options that choose what a command acts on. A script's empty variable must not stand for everything, or for the default. */
const ifEmpty: Readonly<Record<string, string>> = {
  data: "name the keeper's folder",
  owner: 'name the account, or leave the option out for all accounts',
  prefix: 'name the start of the keys, or leave the option out for all keys',
  room: 'name the room, or leave the option out for all rooms',
};

/** As `parseArgs`, which would take the last of two values for one option. Throws a UsageError. */
export function readArguments<const C extends ParseArgsConfig>(config: C): ReturnType<typeof parseArgs<C>> {
  try {
    const given = new Set<string>();
    const loose: ParseArgsConfig = config;
    for (const token of parseArgs({ ...loose, tokens: true }).tokens) {
      if (token.kind !== 'option' || token.value === undefined || config.options?.[token.name]?.multiple) continue;
      if (given.has(token.name)) throw new Error(`--${token.name} is given twice: it takes one value`);
      if (token.name in ifEmpty && token.value.trim() === '')
        throw new Error(`--${token.name} is empty: ${ifEmpty[token.name]}`);
      given.add(token.name);
    }
    return parseArgs(config);
  } catch (error) {
    throw new UsageError(error instanceof Error ? error.message : String(error));
  }
}

/** The message does not quote an argument that may have a secret. */
export function unusedArgument(argument: string, why: string): UsageError {
  const name = /#|%23|s=/.test(argument) ? 'an extra link' : `the argument "${argument}"`;
  return new UsageError(`${name} is not used: ${why}`);
}
