/**
 * Keeps a report of the public types for each entry of package.json's `exports` in tests/repository/api, so that a change shows in
 * review. It fails if the reports are stale. With `--write`, as in `npm run api`, it renews them.
 */
import { execFileSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { join, posix } from 'node:path';
import { fileURLToPath } from 'node:url';
import { CompilerState, Extractor, ExtractorConfig, ExtractorLogLevel } from '@microsoft/api-extractor';

const root = fileURLToPath(new URL('../..', import.meta.url));
const checkedIn = join(root, 'tests/repository/api');

/** @type {{ name: string, exports: Record<string, { types?: string }> }} */
const manifest = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));

/** The name of each entry, such as `tabring/react`, and the path of its types. */
const entries = Object.entries(manifest.exports).map(([path, { types }]) => {
  if (types === undefined) throw new Error(`The entry "${path}" of package.json has no "types", and needs them.`);
  return { name: posix.join(manifest.name, path), types };
});

/**
 * Writes the package's declarations to lib/ within the folder. `npm run check` has checked the types before.
 * @param {string} folder
 */
function writeDeclarations(folder) {
  const compiler = [
    'node_modules/typescript/bin/tsc',
    '-p',
    'scripts/tsconfig.lib.json',
    '--outDir',
    join(folder, 'lib'),
  ];
  execFileSync(process.execPath, [...compiler, '--emitDeclarationOnly', '--noCheck'], { cwd: root, stdio: 'inherit' });
}

/**
 * @param {string} folder
 * @param {{ name: string, types: string }} entry
 */
function configOf(folder, { name, types }) {
  const silent = { default: { logLevel: ExtractorLogLevel.None } };
  const compilerOptions = { target: 'ES2023', module: 'ESNext', moduleResolution: 'bundler', skipLibCheck: true };
  return ExtractorConfig.prepare({
    configObjectFullPath: undefined,
    packageJsonFullPath: join(root, 'package.json'),
    configObject: {
      projectFolder: folder,
      mainEntryPointFilePath: join(folder, types),
      newlineKind: 'lf',
      compiler: { overrideTsconfig: { compilerOptions, files: [join(folder, types)] } },
      apiReport: {
        enabled: true,
        reportFileName: name.replaceAll('/', '-'),
        reportFolder: join(folder, 'reports'),
        reportTempFolder: join(folder, 'drafts'),
        // A program depends on the fields of a result, also if their type has no exported name.
        includeForgottenExports: true,
      },
      // Release tags and the syntax of comments are conventions of API Extractor that Tabring does not follow.
      messages: { extractorMessageReporting: silent, tsdocMessageReporting: silent },
    },
  });
}

/**
 * Writes the reports to reports/ within the folder.
 * @param {string} folder
 */
function writeReports(folder) {
  mkdirSync(join(folder, 'reports'));
  const configs = entries.map((entry) => configOf(folder, entry));
  const additionalEntryPoints = configs.map(({ mainEntryPointFilePath }) => mainEntryPointFilePath);
  /** One compiler reads the declarations for all entries. @type {CompilerState | undefined} */
  let compilerState;
  for (const config of configs) {
    compilerState ??= CompilerState.create(config, { additionalEntryPoints });
    const { succeeded } = Extractor.invoke(config, {
      compilerState,
      localBuild: true,
      messageCallback: (message) => {
        message.handled = message.logLevel !== ExtractorLogLevel.Error;
      },
    });
    if (!succeeded) throw new Error(`API Extractor could not read ${config.mainEntryPointFilePath}.`);
  }
}

/**
 * The names of the files that differ between two folders, or that only one of them has.
 * @param {string} one
 * @param {string} other
 */
function differences(one, other) {
  /** @param {string} path */
  const textOf = (path) => (existsSync(path) ? readFileSync(path, 'utf8').replaceAll('\r\n', '\n') : undefined);
  const names = new Set([...readdirSync(one), ...readdirSync(other)]);
  return [...names].filter((name) => textOf(join(one, name)) !== textOf(join(other, name)));
}

// Within the repository, so that the declarations find the packages that they import.
mkdirSync(join(root, 'test-results'), { recursive: true });
const folder = mkdtempSync(join(root, 'test-results/api-'));
try {
  writeDeclarations(folder);
  writeReports(folder);
  const fresh = join(folder, 'reports');
  if (process.argv.includes('--write')) {
    rmSync(checkedIn, { recursive: true, force: true });
    cpSync(fresh, checkedIn, { recursive: true });
  }
  const stale = differences(fresh, checkedIn);
  if (stale.length > 0) {
    console.error(`The public API differs from ${stale.join(', ')} in tests/repository/api.`);
    console.error('Run "npm run api", and compare the change with the promises of docs/COMPATIBILITY.md.');
    process.exitCode = 1;
  }
} finally {
  rmSync(folder, { recursive: true, force: true });
}
