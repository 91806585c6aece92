/**
 * The number of the protocol between nodes ([NET-5]). docs/design/code.md says
 * how to raise it. The invariant: builds with the same number have the same schemas of messages.
 *
 *   7   1.0.0
 *   8   held prefixes. An earlier watcher gets each change from each holder, and an earlier source is compared without its deletions.
 *       Lists without the keys that the asker has, which an earlier node sends all the same.
 *       Reaped sets are compared in ranges, and entries have fewer writers. Beside an earlier node, they have as many as there.
 *       Checkpoints name the regulars, which an earlier node ignores.
 *       Values and presence may be longer by a nonce and a tag, in sealed rooms, which no earlier node can enter.
 *       Nodes name their zones, and confirm unsynced keys. An earlier owner gets such a key once more, and its ack confirms it
 *   9   a comparison begins with one digest of its roots. An earlier node or relay drops it, and the roots follow
 *  10   pings mark and announce the messages of the bulk lane. An earlier node only answers them.
 *       Offers, and answers that leave out values which have just crossed the link. An earlier node gets the values.
 *       A holder subscribes with its checksums, and a witness asks for the keys that it lacks. Earlier nodes find both by comparison.
 *       A keeper names its runs. An earlier device, or one beside an earlier keeper, does not notice a restored backup.
 *       `synced` names the partitions that have become equal meanwhile. Beside an earlier node, the next comparison finds them.
 *       Chunks of files are in no Merkle tree. An earlier node finds them in the lists of its comparisons
 *  11   reaped sets are compared by date. An earlier node sends and gets all records of the shards that differ.
 *       A status has the wall time. An earlier node confirms no clock
 *  12   nodes before protocol 7 are asked to reload.
 *       A keeper's node sleeps behind open socket links. An earlier tab keeps it awake.
 *       Pushes omit the versions that a watcher has. An earlier watcher gets whole states.
 *       A holder subscribes with short checksums. An earlier source gets whole ones.
 *       A busy source puts long values off, and presence has longer leases. Earlier nodes answer at once, and their links do not rest.
 *       A keeper lists its tabs, and passes their puts on. An earlier tab links with the others and follows them
 */
import type { Protocols } from '../core/messages/protocol.ts';

/** `oldest`: the lowest protocol that this build can talk with. */
export const protocols: Protocols = { protocol: 12, oldest: 7 };

/** By protocol, a hash of all schemas of messages; `tests/repository/formats.test.ts` holds the last against the code. */
export const protocolHashes: Readonly<Record<number, string>> = {
  7: '84b77df1576d8224',
  8: '46e99666b037c82f',
  9: 'd1142a4432ae4816',
  10: '5b7568cdf975dc30',
  11: 'd65797d59c763323',
  12: '89847a217daca8e7',
};
