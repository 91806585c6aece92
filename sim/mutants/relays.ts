/** Bugs of relayed links ([RELAY-1] to [RELAY-10]). */
import type { Change, Mutant } from './mutant.ts';

const changes: readonly Change[] = [
  {
    name: 'a new relayed link is never asked for',
    file: 'routes/relay/relayed-links.ts',
    find: 'now - since >= times.gossip',
    replace: 'now < since',
  },
  {
    name: 'visitors get no relayed links to each other',
    file: 'routes/relay/relayed-links.ts',
    find: '[...members, ...introducedWithoutLink]',
    replace: 'members',
  },
  {
    name: 'a request for a relay is not repeated',
    file: 'routes/relay/relayed-links.ts',
    find: '!isHelped && now >= this.#repeatsAt',
    replace: 'false',
  },
  {
    name: 'a request that was taken back in vain stays',
    file: 'routes/relay/relayed-links.ts',
    find: 'needless.length === 0 && nodes.every',
    replace: 'nodes.every',
  },
  {
    name: 'a suspected relay is not replaced',
    file: 'routes/relay/relayed-links.ts',
    find: 'relays.filter((relay) => this.#detector.usableDirectly(relay))',
    replace: 'relays.filter((relay) => relay === via)',
  },
  {
    name: 'a relay may speak for a peer whose link works',
    file: 'routes/relay/relayed-links.ts',
    find: 'this.#direct.age(node) < this.#env.times.requestTimeout',
    replace: 'true',
  },
  {
    name: 'a relay does not pass on a goodbye',
    file: 'routes/relay/relay-role.ts',
    find: 'saidGoodbye ? peer : undefined',
    replace: 'undefined',
  },
  {
    name: 'a direct link that opens stays relayed',
    file: 'dynamo/membership/detector.ts',
    find: 'peer.linked = true; peer.via = undefined;',
    replace: 'peer.linked = true;',
  },
  {
    name: 'a relayed visitor counts as a missing owner',
    file: 'dynamo/capabilities/reach.ts',
    find: 'detector.via(node) === undefined || !detector.usable(node)',
    replace: 'node !== this.#facts.self',
  },
];

export const relays: readonly Mutant[] = changes.map((change) => ({ ...change, test: 'sim/scenarios/relays.test.ts' }));
