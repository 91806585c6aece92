/** A test whose `url` is that of a page with a list, on its own server with a keeper. */
import { test as base } from '../../src/testing/playwright.ts';
import { Tabring } from '../../tests/servers/keeper.fixture.ts';
import { builtCommand } from './built-command.ts';
import { pageFolder } from './fixtures.ts';

export const test = base.extend<{ isKept: boolean; roomsPerHour: number; url: string }>({
  isKept: [true, { option: true }],
  roomsPerHour: [100, { option: true }],
  url: async ({ isKept, roomsPerHour }, use, info) => {
    const options = ['--static', pageFolder(), ...(isKept ? ['--keep', info.outputPath('rooms')] : [])];
    await using server = await new Tabring(builtCommand()).serve(options, {
      PORT: '0',
      TABRING_KEEPER_IDLE_MS: '1000',
      TABRING_KEEPER_ROOMS_PER_HOUR: String(roomsPerHour),
    });
    await use(new URL('invited.html?kept', server.url).href);
  },
});
