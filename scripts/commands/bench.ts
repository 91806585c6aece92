/** `npm run bench`: the figures of docs/BENCHMARK.md. */
import { runSubcommand } from './subcommands.ts';

await runSubcommand('bench', {
  compare: ['bench/main.ts', 'requests, lists and text, beside the floors of the platform and other stores'],
  phone: ['bench/phone/main.ts', 'a visit and a photo on a slow connection, beside y-websocket and HTTP (Linux, root)'],
  load: ['bench/load/main.ts', 'the highest rate that meets the service level for two minutes, beside bare tabs'],
  failures: ['bench/failures/main.ts', 'the latency of requests while tabs fall silent, or the ring is cut'],
  rest: ['bench/rest.ts', 'the CPU time of an idle ring'],
  disk: ['bench/disk.ts', 'the bytes that edits make the browser write and keep, beside the last releases (Linux)'],
  growth: ['bench/growth/main.ts', 'the CPU time of each feature at a usual size and at ten times that size'],
  search: ['bench/search.ts', 'the histories a minute of the search for merge bugs, beside real tabs'],
  hall: ['bench/hall.ts', 'a room of 60 real tabs'],
  keeper: ['bench/keeper.ts', 'a keeper with many rooms'],
  'keeper-cost': ['bench/keeper-cost/main.ts', 'what a server pays for each room, beside Hocuspocus'],
  cloudflare: ['bench/cloudflare.ts', 'the requests and rows of a household, a typist and a class, on workerd'],
});
