/** The parts of the messages of groups, as schemas ([GROUP-2]). */
import { limits } from '../core/limits.ts';
import { counter, digest, listOf, nodeId, partitions, zone } from './schema-parts.ts';
import * as v from './validation/valibot.ts';

const flag = v.exactOptional(v.literal(true));

const tabLinks = { rank: v.exactOptional(counter), parent: v.exactOptional(nodeId), isDirect: flag };

export const groupStatus = v.object({ ...tabLinks, has: v.exactOptional(counter), declines: flag });

export const listedTabs = listOf(
  v.object({
    ...tabLinks,
    node: nodeId,
    digest: v.exactOptional(v.union([v.literal(''), digest])),
    zone: v.exactOptional(zone),
    extras: v.exactOptional(partitions),
    hints: v.exactOptional(partitions),
    hidden: flag,
    leaves: flag,
    unstored: flag,
  }),
  limits.presenceNodes,
);
