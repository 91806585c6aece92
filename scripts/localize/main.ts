/** `npm run localize`: brings the XLIFF files up to date with the page, and builds the modules that the page loads. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { dataTextsModule } from './data-texts.ts';
import { buildModules, localesFolder, openLocalizer, untranslated } from './localizer.ts';

writeFileSync(join(localesFolder, 'data-texts.ts'), dataTextsModule());
const localizer = openLocalizer();
await localizer.writeInterchangeFiles();

const missing = untranslated(localizer);
if (missing.length === 0) await buildModules(localizer);
else {
  console.error(`${missing.join('\n')}\nAdd each <target> below its <source>, and run "npm run localize" again.`);
  process.exitCode = 1;
}
