/** Up to 1.3.0, the keeper's report had the name `keeper.json`, for which nodemon restarts a server ([KEEP-82]). */
import { existsSync, renameSync } from 'node:fs';
import { join } from 'node:path';

export function migrateReportName(folder: string): void {
  const old = join(folder, 'keeper.json');
  try {
    // A command may be given any folder, whose file of that name is not the keeper's.
    if (existsSync(old) && existsSync(join(folder, 'keeper.lock'))) renameSync(old, join(folder, 'keeper.report'));
  } catch {
    // A folder that this process may only read has all its rooms without the report.
  }
}
