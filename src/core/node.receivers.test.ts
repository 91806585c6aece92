import { beforeEach, expect, test, vi } from 'vitest';
import { PullAnswers } from './batching/pull-answers.ts';
import { Pulls } from './batching/pulls.ts';
import { RoundGets } from './batching/round-gets.ts';
import { RoundPuts } from './batching/round-puts.ts';
import { Rounds } from './batching/rounds.ts';
import type { ClientRequest } from './client-requests.ts';
import { defaultOptions } from './config.ts';
import { OutVoting } from './devices/absence/out-voting.ts';
import { Searches } from './devices/files/searches.ts';
import { Confirmations } from './devices/unsynced/confirmations.ts';
import { SecondHand } from './devices/unsynced/second-hand.ts';
import { Gets } from './dynamo/coordinator/get.ts';
import { Loads } from './dynamo/coordinator/loads.ts';
import { Puts } from './dynamo/coordinator/put.ts';
import { Detector } from './dynamo/membership/detector.ts';
import { Membership } from './dynamo/membership/membership.ts';
import { AntiEntropy } from './dynamo/repair/anti-entropy.ts';
import { AntiEntropyAnswers } from './dynamo/repair/anti-entropy-answers.ts';
import { Outgoing } from './dynamo/repair/outgoing.ts';
import { ReplicaAnswers } from './dynamo/replica/replica-answers.ts';
import { ReapedAntiEntropy } from './forgetting/reaped-anti-entropy.ts';
import { Listings } from './lists/keys/listings.ts';
import { PrefixWatches } from './lists/prefix/prefix-watches.ts';
import { Subscriptions } from './lists/prefix/subscriptions.ts';
import { Watches } from './lists/watch/watch.ts';
import { WatchAnswers } from './lists/watch/watch-answers.ts';
import type { Message, MessageType } from './message.ts';
import { Inspections } from './monitoring/inspect.ts';
import { RingNode } from './node.ts';
import { PresenceExchange } from './presence/presence-exchange.ts';
import type { Input } from './ready.ts';
import { Group } from './routes/group/group.ts';
import { ListedPeers } from './routes/group/listed-peers.ts';
import { RelayRole } from './routes/relay/relay-role.ts';
import { RelayedLinks } from './routes/relay/relayed-links.ts';
import type { Answer, CallOwner, PeerPurpose } from './step/calls.ts';
import type { Timer } from './step/timers.ts';
import { compose } from './wiring/compose.ts';

const peer = 'bbbbbbbbbbbb';
const store = { type: 'store', id: 1, key: 'k', seen: [], live: [], hintFor: [], reason: 'put', strict: true } as const;

/** One message of each type, and the only part that takes it. */
const receivers: {
  readonly [T in Exclude<MessageType, Answer['type']>]: readonly [Extract<Message, { type: T }>, string];
} = {
  store: [store, 'ReplicaAnswers'],
  offer: [{ ...store, type: 'offer', reason: 'sync' }, 'ReplicaAnswers'],
  relay: [{ type: 'relay', from: 'cccccccccccc', message: store }, 'ReplicaAnswers'],
  'relay-request': [{ type: 'relay-request', nodes: [] }, 'RelayRole'],
  group: [{ type: 'group', checksum: 0, tabs: [] }, 'Group'],
  'hub-lost': [{ type: 'hub-lost', node: peer }, 'ListedPeers'],
  'relay-offer': [{ type: 'relay-offer', nodes: [] }, 'RelayedLinks'],
  fetch: [{ type: 'fetch', id: 1, key: 'k' }, 'ReplicaAnswers'],
  round: [{ type: 'round' }, 'Rounds'],
  load: [{ type: 'load', id: 1, key: 'k', dots: [] }, 'ReplicaAnswers'],
  watch: [{ type: 'watch', key: 'k', lease: 0 }, 'WatchAnswers'],
  changed: [{ type: 'changed', key: 'k', seen: [], live: [], settled: true }, 'Watches'],
  status: [
    { type: 'status', digest: '', stored: true, extras: [], hints: [], hidden: false, leaves: false, uptime: 0 },
    'Membership',
  ],
  'prefix-watch': [{ type: 'prefix-watch', id: 1, prefix: '', lease: 0, shared: false, holds: false }, 'Subscriptions'],
  'prefix-confirm': [{ type: 'prefix-confirm', id: 1, seq: 1 }, 'Subscriptions'],
  'prefix-fetch': [{ type: 'prefix-fetch', id: 1, seq: 1, query: { kind: 'keys', keys: [] } }, 'Subscriptions'],
  'prefix-changed': [{ type: 'prefix-changed', id: 1, seq: 1, states: [] }, 'PrefixWatches'],
  'prefix-fetched': [{ type: 'prefix-fetched', id: 1, seq: 1, checksums: [], states: [], next: 0 }, 'PrefixWatches'],
  'prefix-refused': [{ type: 'prefix-refused', id: 1 }, 'PrefixWatches'],
  presence: [{ type: 'presence', has: 0 }, 'PresenceExchange'],
  history: [{ type: 'history', events: [] }, 'Membership'],
  news: [{ type: 'news', events: [], after: '', digest: '' }, 'Membership'],
  ping: [{ type: 'ping', seq: 1 }, 'Detector'],
  pong: [{ type: 'pong', seq: 1 }, 'Detector'],
  probe: [{ type: 'probe', target: peer }, 'Detector'],
  probed: [{ type: 'probed', target: peer, alive: true }, 'Detector'],
  absence: [{ type: 'absence', node: peer, ms: 1000 }, 'OutVoting'],
  'absence-vote': [{ type: 'absence-vote', node: peer, agrees: true }, 'OutVoting'],
  compare: [{ type: 'compare', id: 1, uptime: 0, roots: [], strict: false }, 'AntiEntropyAnswers'],
  descend: [{ type: 'descend', id: 1, partition: 0, branches: [] }, 'AntiEntropyAnswers'],
  list: [{ type: 'list', id: 1, partition: 0, leaves: [], after: '', strict: false }, 'AntiEntropyAnswers'],
  want: [{ type: 'want', id: 1, keys: [['k', []]] }, 'AntiEntropyAnswers'],
  synced: [{ type: 'synced', partitions: [] }, 'AntiEntropyAnswers'],
  pull: [{ type: 'pull', id: 1, partitions: [0], after: '' }, 'PullAnswers'],
  page: [{ type: 'page', id: 1, states: [], done: 0, after: '' }, 'Pulls'],
  reaped: [{ type: 'reaped', id: 1, digests: [], records: [], periods: [] }, 'ReapedAntiEntropy'],
  'reaped-ack': [{ type: 'reaped-ack', id: 1, differ: [], summaries: [] }, 'ReapedAntiEntropy'],
  unsynced: [{ type: 'unsynced', states: [], copies: [] }, 'Confirmations'],
  confirmed: [{ type: 'confirmed', states: [], by: 'devices' }, 'Confirmations'],
  compared: [{ type: 'compared', id: 1, differ: [], foreign: [] }, 'AntiEntropy'],
  leaves: [{ type: 'leaves', id: 1, partition: 0, leaves: [] }, 'AntiEntropy'],
  listed: [{ type: 'listed', id: 1, partition: 0, entries: [], more: false }, 'AntiEntropy'],
};

/** One answer of each type. It goes to the part that has asked with this id. */
const answers: { readonly [T in Answer['type']]: (id: number) => Extract<Message, { type: T }> } = {
  stored: (id) => ({ type: 'stored', id, strict: true }),
  refused: (id) => ({ type: 'refused', id }),
  fetched: (id) => ({ type: 'fetched', id, seen: [], live: [], settled: true }),
  lacking: (id) => ({ type: 'lacking', id, dots: [] }),
  loaded: (id) => ({ type: 'loaded', id, seen: [], live: [] }),
};

const callers: Readonly<Record<PeerPurpose, { readonly name: string; readonly prototype: CallOwner }>> = {
  put: Puts,
  get: Gets,
  'round-put': RoundPuts,
  'round-get': RoundGets,
  load: Loads,
  inspect: Inspections,
  search: Searches,
  list: Listings,
  copy: Outgoing,
  'second-hand': SecondHand,
};
const messageParts = [
  Group,
  ReplicaAnswers,
  WatchAnswers,
  Rounds,
  Watches,
  Membership,
  Detector,
  OutVoting,
  AntiEntropyAnswers,
  AntiEntropy,
  PullAnswers,
  Pulls,
  ReapedAntiEntropy,
  Confirmations,
];

/** The names of the parts that have got a message since the last check. */
let taken: string[];

beforeEach(() => {
  vi.restoreAllMocks();
  taken = [];
  for (const part of messageParts) vi.spyOn(part.prototype, 'receive').mockImplementation(note(`${part.name}`));
  for (const part of [Subscriptions, PrefixWatches])
    vi.spyOn(part.prototype, 'receive').mockImplementation(note(part.name));
  vi.spyOn(PresenceExchange.prototype, 'receive').mockImplementation(note('PresenceExchange'));
  vi.spyOn(ListedPeers.prototype, 'hubLost').mockImplementation(note('ListedPeers'));
  vi.spyOn(RelayRole.prototype, 'requested').mockImplementation(note('RelayRole'));
  vi.spyOn(RelayedLinks.prototype, 'announced').mockImplementation(() => note('RelayedLinks')() || []);
  for (const part of Object.values(callers).filter(({ prototype }) => prototype.answered))
    vi.spyOn(part.prototype, 'answered').mockImplementation(note(`${part.name} answered`));
});

/** Membership also says whether the ring has changed. */
function note(name: string) {
  return (): false => {
    taken.push(name);
    return false;
  };
}

function node() {
  const options = { ...defaultOptions, self: 'aaaaaaaaaaaa', seed: 1 };
  const parts = compose(options);
  const node = new RingNode(options, parts);
  node.step(0, { type: 'opened', opened: { storeId: 'aaaaaaaaaaaa', epoch: 1, history: [], entries: [] } });
  return { parts, node };
}

test.each(Object.values(receivers))('$0.type goes to one part, $1', (message, receiver) => {
  node().node.step(1, { type: 'message', from: peer, message });
  expect(taken).toEqual([receiver]);
});

const purposes: readonly PeerPurpose[] = ['put', 'get', 'load', 'inspect', 'list', 'copy'];

test.each(Object.entries(answers))('%s goes to the part that has asked, and to no other', (_, answer) => {
  for (const purpose of purposes) {
    taken = [];
    const { node: one, parts } = node();
    const id = parts.env.calls.begin(purpose, peer);
    one.step(1, { type: 'message', from: peer, message: answer(id) });
    expect(taken).toEqual([`${callers[purpose].name} answered`]);
  }
});

test('an answer to no call goes to no part', () => {
  const { node: one, parts } = node();
  const id = parts.env.calls.begin('put', peer);
  parts.env.calls.end(id);
  one.step(1, { type: 'message', from: peer, message: { type: 'refused', id } });
  expect(taken).toEqual([]);
});

// The types make these lists complete.
const inputs: Record<Input['type'], true> = {
  opened: true,
  entries: true,
  message: true,
  request: true,
  written: true,
  'write-failed': true,
  read: true,
  'peer-up': true,
  'peer-down': true,
  'peer-asleep': true,
  'peer-awake': true,
  unlinked: true,
  crowd: true,
  presence: true,
  hidden: true,
  abort: true,
  pause: true,
  ending: true,
  wake: true,
};
const requests: Record<ClientRequest['kind'], true> = {
  get: true,
  put: true,
  inspect: true,
  keys: true,
  watch: true,
  'watch-prefix': true,
  hold: true,
  release: true,
  unwatch: true,
  join: true,
  leave: true,
  remove: true,
  inherit: true,
  inherited: true,
  unsynced: true,
  'keeper-lost': true,
  'witnesses-lost': true,
  copied: true,
  configure: true,
};
const timers: Record<Timer['kind'], true> = {
  ping: true,
  gossip: true,
  probe: true,
  silence: true,
  join: true,
  check: true,
  hedge: true,
  end: true,
  lease: true,
  presence: true,
  prefix: true,
  round: true,
  pull: true,
  hints: true,
  'anti-entropy': true,
  note: true,
  scrub: true,
  unsynced: true,
  slice: true,
};

test('a part has registered for each input, request, timer and call', () => {
  const { handlers } = node().parts;
  const lacking = (kinds: object, table: { has(kind: never): boolean }): string[] =>
    Object.keys(kinds).filter((kind) => !table.has(kind as never));
  expect(lacking(inputs, handlers.inputs)).toEqual([]);
  expect(lacking(requests, handlers.requests)).toEqual([]);
  expect(lacking(timers, handlers.timers)).toEqual([]);
  expect(lacking(callers, handlers.callers)).toEqual([]);
});
