/** Client ids from all of Yjs's 53 bits. */
import { Random } from '../core/step/random.ts';

/** The first and last ids of Yjs, and of the ranges in which Tabring makes its own clients. */
export const edgeClients = [2 ** 32, 2 ** 33, 2 ** 41, 2 ** 51, 2 ** 52, 2 ** 52 + 2 ** 32, 2 ** 52 + 2 ** 33]
  .flatMap((edge) => [edge - 1, edge])
  .concat(0, 2 ** 53 - 1);

/** Draws a different id each time, and one of the edges about every third time. */
export function clientIds(seed: number): () => number {
  const [random, edges] = [new Random(seed), [...edgeClients]];
  return () => {
    const [edge] = random.below(3) === 0 ? edges.splice(random.below(edges.length), 1) : [];
    return edge ?? random.below(2 ** 21) * 2 ** 32 + random.below(2 ** 16) * 2 ** 16 + random.below(2 ** 16);
  };
}
