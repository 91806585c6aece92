/** `npm run sim`: everything that runs on the simulator. */
import { runSubcommand } from './subcommands.ts';

await runSubcommand('sim', {
  run: ['sim/run/main.ts', 'rings under random load and faults, or everyday rooms; replays a seed'],
  histories: ['sim/histories/main.ts', 'the whole product on a virtual clock: tabs, server and keeper'],
  compare: ['sim/compare/main.ts', 'the same programs on this build and on the last release'],
  mutants: ['sim/mutants/main.ts', 'plants bugs, which the checkers and tests must notice'],
  control: ['sim/mutants/control.ts', 'last-write-wins in place of the merge, which must lose writes'],
  steps: ['sim/experiments/steps/main.ts', 'the longest step of each kind of background work'],
  week: ['sim/histories/shop/main.ts', 'days in the room of a shop'],
  hall: ['sim/experiments/hall/main.ts', 'rooms of up to 1,000 tabs'],
  scale: ['sim/experiments/scale/main.ts', 'rings of up to 1,000 members'],
  paper: ['sim/experiments/paper/main.ts', 'the figures of the Dynamo paper, for docs/PAPER.md'],
});
