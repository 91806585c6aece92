/** Counts the keeper's loads of whole rooms. It reaches into the core, so the comparison with another build must not import it. */
import { Replica } from '../../src/core/dynamo/replica/replica.ts';
import { callingProgram } from './platform/program.ts';
import type { Server } from './server.ts';

/** By process, how often a node has loaded all its entries. */
const loads = new WeakMap<object, number>();
const { complete } = Replica.prototype;
Replica.prototype.complete = function () {
  loads.set(callingProgram(), (loads.get(callingProgram()) ?? 0) + 1);
  return complete.call(this);
};

/** How many of the server's wakes have loaded all entries of their room. */
export const loadsBy = ({ program }: Server): number => (program && loads.get(program)) ?? 0;
