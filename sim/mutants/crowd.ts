/** Bugs of large rooms ([CROWD-1] to [CROWD-10]). */
import type { Change, Mutant } from './mutant.ts';

const changes: readonly Change[] = [
  {
    name: 'in a crowd, newcomers do not believe the signaling server',
    file: 'routes/crowd/crowd.ts',
    find: 'this.#isLarge ||= isCrowd',
    replace: 'this.#isLarge &&= isCrowd',
  },
  {
    name: 'in a crowd, slow members are replaced',
    file: 'routes/crowd/gateway-role.ts',
    find: 'wanted - present',
    replace: 'wanted - this.#loads.length',
  },
  {
    name: 'a crowd never ends',
    file: 'routes/crowd/crowd.ts',
    find: 'this.#isLarge = now - this.#largeAt <',
    replace: 'this.#isLarge ||= now - this.#largeAt <',
  },
  {
    name: 'in a crowd, a visitor keeps links that it does not need',
    file: 'routes/crowd/links.ts',
    find: 'crowd.isVisitor ? gateways.toHangUp() : gatewayRole.silent()',
    replace: 'gatewayRole.silent()',
  },
  {
    name: 'in a crowd, a visitor never gives up a gateway',
    file: 'routes/crowd/gateways.ts',
    find: 'until + leeway < now && ',
    replace: 'until < 0 && ',
  },
  {
    name: 'in a crowd, a visitor chooses gateways without regard to zones',
    file: 'routes/crowd/gateways.ts',
    find: 'zoneOf(other) === zoneOf(node)',
    replace: 'zoneOf(other) !== zoneOf(node)',
  },
  {
    name: 'in a crowd, a visitor ignores that its gateways have lost its home',
    file: 'routes/crowd/gateways.ts',
    find: 'this.#detector.doubt(node)',
    replace: 'this.#detector.usable(node)',
  },
  {
    name: 'in a crowd, a member keeps more than its share of the visitors',
    file: 'routes/crowd/gateway-role.ts',
    find: 'const TOLERANCE = 1.05',
    replace: 'const TOLERANCE = 2',
  },
  {
    name: 'in a crowd, a member tells its visitors only once whom it reaches',
    file: 'routes/crowd/gateway-role.ts',
    find: 'reminds && this.#isBehind(peer)',
    replace: 'reminds && !this.#crowd.isOwnVisitor(peer) && this.#isBehind(peer)',
  },
  {
    name: 'in a crowd, members call all visitors that have stayed',
    file: 'routes/crowd/gateway-role.ts',
    find: 'Math.min(stayed.length, membersMax - ring.members.size)',
    replace: 'membersMax > ring.members.size ? stayed.length : 0',
  },
  {
    name: 'in a crowd, members do not grow with their visitors',
    file: 'routes/crowd/gateway-role.ts',
    find: 'Math.ceil(visitors / limits.visitorsEach)',
    replace: '0',
  },
  {
    name: 'in a crowd, calls are lost with their gateway',
    file: 'routes/relay/relay.ts',
    find: 'this.#env.reach.isReadable(send.to)',
    replace: 'false',
  },
  {
    name: 'in a crowd, a node can speak for a member through a relay',
    file: 'routes/relay/relay.ts',
    find: 'this.#gateways.usable.includes(peer)',
    replace: 'true',
  },
  {
    name: 'in a crowd, a home does not repeat a state',
    file: 'routes/crowd/topics.ts',
    find: 'now - at >= times.gossip',
    replace: 'now < at',
  },
  {
    name: 'in a crowd, a home sends each state without waiting for the last one',
    file: 'routes/crowd/topics.ts',
    find: 'if (!this.#sentAt.has(watcher)) this.#send',
    replace: 'this.#send',
  },
  {
    name: 'in a crowd, a home skips the last state',
    file: 'routes/crowd/topics.ts',
    find: 'has !== topic.seq',
    replace: 'has === 0',
  },
  {
    name: 'in a crowd, a home watches on for visitors that are gone',
    file: 'routes/crowd/topics.ts',
    find: 'this.#watches.share(key, undefined);',
    replace: '',
  },
  {
    name: 'in a crowd, a visitor asks its home only once',
    file: 'lists/watch/watch.ts',
    find: 'home.seq === 0 ? times.gossip : rarely',
    replace: 'rarely',
  },
  {
    name: 'in a crowd, a visitor does not ask old owners',
    file: 'dynamo/coordinator/get.ts',
    find: 'answer.holders ?? []',
    replace: '[]',
  },
  {
    name: 'in a crowd, members ping each visitor as often as each other',
    file: 'dynamo/membership/detector.ts',
    find: 'ticks(crowd.linksOf(self))',
    replace: 'ticks(0)',
  },
  {
    name: 'in a crowd, a visitor without any link joins',
    file: 'devices/absence/lifecycle.ts',
    find: 'usable.length === 0 ||',
    replace: '',
  },
  {
    name: 'in a crowd, members above the bound stay',
    file: 'devices/absence/lifecycle.ts',
    find: 'known && this.#stepsDown()',
    replace: 'false',
  },
  {
    name: 'in a crowd, a visitor that fills in for absent members takes their data',
    file: 'devices/absence/lifecycle.ts',
    find: 'stayed.length >= this.#crowd.membersMax',
    replace: 'stayed.length < 0',
  },
  {
    name: 'in a crowd, a newcomer without a link founds a ring at once',
    file: 'devices/absence/lifecycle.ts',
    find: '(isCrowd && linked.length === 0)',
    replace: 'false',
  },
];

export const crowd: readonly Mutant[] = changes.map((change) => ({ ...change, test: 'sim/scenarios/crowd.test.ts' }));
