/** Lets the simulator run the Dynamo layer without any extension. */
import { beforeEach, describe } from 'vitest';
import { composeDynamo } from '../../src/core/dynamo/compose.ts';
import { DynamoNode } from '../../src/core/dynamo/node.ts';
import type { CoreView } from '../../src/core/view.ts';
import type { Core, CreateCore } from '../world/host.ts';
import { Cluster } from './cluster.ts';

const dynamoAlone: CreateCore = (options) => {
  const parts = composeDynamo(options);
  const node = new DynamoNode(parts);
  return {
    step: (now, input) => node.step(now, input),
    // It has the ring, the times and `reach`. Only the checkers of extensions ask for more.
    env: parts.env as unknown as Core['env'],
    view(): CoreView {
      const view = node.view();
      const members = view.members.map((member) => ({ ...member, closed: false }));
      const ofExtensions = { isWaiting: false, visitors: [], relayed: [], crowd: undefined, alarms: [] };
      return { ...view, ...ofExtensions, self: { ...view.self, visits: false }, members };
    },
    syncView() {
      throw new Error('The Dynamo layer has no sync state.');
    },
    explain: (key) => node.explain(key),
    held: () => node.held(),
    state: (key) => node.state(key),
    root: (partition) => node.root(partition),
  };
};

/** Runs the tests twice: on src/core/dynamo alone, and with all extensions. A test that needs an extension asks `isAlone`. */
export function onBothCores(tests: (isAlone: boolean) => void): void {
  describe('the Dynamo layer alone', () => {
    beforeEach(() => {
      const { core } = Cluster;
      Cluster.core = dynamoAlone;
      return () => {
        Cluster.core = core;
      };
    });
    tests(true);
  });
  describe('the whole core', () => tests(false));
}
