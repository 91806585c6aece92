/** A module for `node --import`, which kills its process before the n-th move or deletion of a file. */
export const killAt = (step: number): string =>
  `data:text/javascript,${encodeURIComponent(`
    import fs from 'node:fs';
    import { syncBuiltinESMExports } from 'node:module';
    let left = ${step};
    for (const [name, act] of Object.entries({ renameSync: fs.renameSync, rmSync: fs.rmSync }))
      fs[name] = (path, ...rest) => {
        if (fs.existsSync(path) && !/\\.copy|drafts.*\\.new$/.test(path) && --left === 0) process.kill(process.pid, 'SIGKILL');
        return act(path, ...rest);
      };
    syncBuiltinESMExports();`)}`;
