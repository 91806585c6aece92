/** All planted bugs. */

import { claims } from './claims.ts';
import { collections } from './collections.ts';
import { crowd } from './crowd.ts';
import { everyday } from './everyday.ts';
import { files } from './files.ts';
import { forgetting } from './forgetting.ts';
import { groups } from './groups.ts';
import { histories } from './histories.ts';
import { kept } from './kept.ts';
import type { Mutant } from './mutant.ts';
import { pacing } from './pacing.ts';
import { peers } from './peers.ts';
import { presence } from './presence.ts';
import { puts } from './puts.ts';
import { reads } from './reads.ts';
import { reaped } from './reaped.ts';
import { relays } from './relays.ts';
import { repair } from './repair.ts';
import { rescues } from './rescues.ts';
import { restores } from './restores.ts';
import { ring } from './ring.ts';
import { rounds } from './rounds.ts';
import { shortVisits } from './short-visits.ts';
import { silence } from './silence.ts';
import { storage } from './storage.ts';
import { unsynced } from './unsynced.ts';
import { versions } from './versions.ts';
import { writers } from './writers.ts';

export const mutants: readonly Mutant[] = [
  ...versions,
  ...forgetting,
  ...reaped,
  ...puts,
  ...reads,
  ...claims,
  ...storage,
  ...repair,
  ...ring,
  ...peers,
  ...silence,
  ...crowd,
  ...relays,
  ...groups,
  ...presence,
  ...writers,
  ...kept,
  ...shortVisits,
  ...rounds,
  ...collections,
  ...everyday,
  ...unsynced,
  ...pacing,
  ...files,
  ...histories,
  ...rescues,
  ...restores,
];
