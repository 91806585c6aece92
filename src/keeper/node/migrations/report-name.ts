/** Up to 1.3.0, the keeper's report had the name `keeper.json`, for which nodemon restarts a server. */
import { existsSync, renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';

export function migrateReportName(folder: string): void {
  const old = join(folder, 'keeper.json');
  const report = join(folder, 'keeper.report');
  try {
    // A command may be given any folder, whose file of that name is not the keeper's.
    if (!existsSync(old) || !existsSync(join(folder, 'keeper.lock'))) return;
    // The old server may have written once more while the new one started.
    if (existsSync(report)) rmSync(old);
    else renameSync(old, report);
  } catch {
    // A folder that this process may only read has all its rooms without the report.
  }
}
