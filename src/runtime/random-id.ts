/** Ids of nodes, stores and zones: 12 characters `a-z2-7`, 60 bits. */

import { md5Of } from '../core/basics/utf8.ts';
import { lettersOf } from '../core/dynamo/version/writer-name.ts';
import type { NodeId } from '../core/ids.ts';

const idOf = (bytes: Uint8Array): string => lettersOf(bytes.subarray(0, 12));

/** No two are ever the same. */
export const randomId = (): string => idOf(crypto.getRandomValues(new Uint8Array(12)));

/** The node id for a store id, if there is no other claim to a node. */
export const nodeIdOf = (storeId: string): NodeId => idOf(md5Of(storeId));
