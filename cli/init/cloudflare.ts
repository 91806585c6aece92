/** The additions of `tabring init --cloudflare`: one `wrangler deploy` then builds and publishes page, signaling and keeper. */
import type { Manifest } from './manifest.ts';
import type { PackageManager } from './package-manager.ts';

const worker = "export { default, KeptRooms, SignalingRooms } from 'tabring/cloudflare/keeper';\n";

/** A Worker's name is part of its host name, and of those of its previews. */
const nameLength = 54;

const configuration = (name: string, manager: PackageManager): string => `\
# The rooms belong to this name. A deployment replaces any Worker of your account that has it.
name = "${name.slice(0, nameLength).replace(/-$/, '')}"
main = "worker.js"
compatibility_date = "2026-05-01"

[build]
command = "${manager} run build"

[assets]
directory = "dist"
binding = "ASSETS"
run_worker_first = ["/*", "!/assets/*"]

[[durable_objects.bindings]]
name = "SIGNALING"
class_name = "SignalingRooms"

[[durable_objects.bindings]]
name = "KEEPER"
class_name = "KeptRooms"

[[migrations]]
tag = "v1"
new_sqlite_classes = ["SignalingRooms"]

[[migrations]]
tag = "v2"
new_sqlite_classes = ["KeptRooms"]

# Lets the Worker tell a deployment from a pause, so that tabs connect again only after a deployment.
[version_metadata]
binding = "CF_VERSION_METADATA"

# The keeper's log. The lines that Cloudflare would add for each request and message are off.
[observability]
enabled = true
logs = { invocation_logs = false }

[vars]
TABRING_STUN = "stun:stun.cloudflare.com:3478"
# Members can go back to an earlier day. Deleted data stays for that long.
TABRING_KEEPER_DAYS = "14"
`;

const ignored = `# The rooms and the secrets of "wrangler dev".
.wrangler
.dev.vars*
`;

const readme = (manager: PackageManager): string => `
## On Cloudflare

\`\`\`sh
${manager} run deploy
\`\`\`

This builds the page, and publishes it with signaling and a keeper, which has the rooms while all tabs are closed. The first time, it asks you to
log in to Cloudflare. [wrangler.toml](wrangler.toml) has the settings. \`npx wrangler dev\` runs the same on this machine, without an account.
`;

/** Adds to the files of a template. `name`: that of the project's package. */
export function addCloudflare(files: Map<string, Buffer>, name: string, manager: PackageManager): void {
  const append = (path: string, text: string) => files.set(path, Buffer.from(`${files.get(path) ?? ''}${text}`));
  append('worker.js', worker);
  append('wrangler.toml', configuration(name, manager));
  append('.gitignore', ignored);
  append('README.md', readme(manager));

  const manifest: Manifest = JSON.parse(String(files.get('package.json')));
  manifest.scripts = { ...manifest.scripts, deploy: 'wrangler deploy' };
  manifest.devDependencies = { ...manifest.devDependencies, wrangler: '^4.178.0' };
  // Wrangler's programs come ready-built. Without these entries, npm 11 warns of their scripts at each install.
  if (manager === 'npm') manifest.allowScripts = { esbuild: false, sharp: false, workerd: false };
  files.set('package.json', Buffer.from(JSON.stringify(manifest)));
}
