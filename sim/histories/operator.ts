/** The operator of a kept room with `--rescues`, who runs the real `tabring backup` and `tabring restore`. */
import { run as backUp } from '../../cli/backup.ts';
import { run as restore } from '../../cli/restore.ts';
import { KeeperFolder } from '../../src/keeper/node/folder.ts';
import { digestOf, withSqlite } from '../../src/node/sqlite/sqlite.ts';
import { vandalize } from './access-events.ts';
import { auditKeeper } from './audits.ts';
import { isSynced } from './ledger.ts';
import { sleep } from './platform/clock.ts';
import { Program } from './platform/program.ts';
import { anyDevice, type Rescue } from './rescue-steps.ts';
import type { World } from './world.ts';

export class Operator {
  readonly #world: World;
  /** Each backup goes to this folder, and to one of its own. */
  readonly #nightly: string;
  readonly #archive: string[] = [];

  constructor(world: World) {
    this.#world = world;
    this.#nightly = `${world.server.folder}.nightly`;
  }

  async #run(command: typeof backUp, backup: string, data = this.#world.server.folder): Promise<void> {
    const program = new Program('a command', this.#world.server);
    await program.do(() => command([backup, '--data', data]));
    program.kill();
  }

  async backUp(): Promise<void> {
    const own = `${this.#nightly}-${this.#archive.length}`;
    this.#archive.push(own);
    for (const folder of [own, this.#nightly]) await this.#run(backUp, folder);
  }

  /** `only-adds`: the disk goes back in time or is lost, and life goes on. After the restores, the keeper has all from before and since. */
  async loseDiskAndRestore(scene: Rescue): Promise<void> {
    const { world, random, users } = scene;
    const { ledger, log, server } = world;
    await guestAddsPhoto(world);
    await this.#run(backUp, this.#nightly);
    const before = ledger.edits.filter(isSynced);
    log.note('-- the operator loses the disk');
    await (world.backedUpAt !== undefined && random.chance(0.6) ? world.restoreKeeper() : world.emptyKeeper());
    if (users.lostPhone) {
      const page = await world.open(users.lostPhone.device);
      await sleep(2000);
      await vandalize(scene, page);
      await sleep(2000);
      await world.pass(1);
    }
    if (random.chance(0.7)) await this.backUp();
    if (random.chance(0.7)) {
      await world.visit(anyDevice(scene), (page) => page.add().then(() => world.synced(page)));
      await guestAddsPhoto(world);
      if (random.chance(0.5)) await this.backUp();
    }
    if (random.chance(0.3)) await server.stop();
    log.note('-- the operator restores');
    const backups = random.shuffle([this.#nightly, ...this.#archive.filter(() => random.chance(0.6))]);
    for (const folder of backups) await this.#run(restore, folder);
    await server.start();
    await auditKeeper(world, 'only-adds', [...new Set([...before, ...ledger.edits.filter(isSynced)])]);
    await this.#compareOrders(random.shuffle(this.#archive).slice(0, 3));
  }

  /** `any-order`: backups give the same rooms in the opposite order. */
  async #compareOrders(backups: readonly string[]): Promise<void> {
    const results: string[] = [];
    for (const order of [backups, backups.toReversed()]) {
      const folder = new KeeperFolder(`${this.#nightly}.restored-${results.length}`);
      for (const backup of order) await this.#run(restore, backup, folder.path);
      const valuesOf = (id: string) =>
        withSqlite(folder.databasePath(id), {}, (sqlite) => digestOf(sqlite, 'select hex(key) || dot from bytes'));
      results.push(`${[...folder.records()].map(([id, record]) => `${record?.secret} ${valuesOf(id)}`).sort()}`);
    }
    if (results[0] !== results[1]) this.#world.log.report('any-order', `the restores give ${results.join(', or ')}`);
  }
}

/** Only the keeper has it afterwards. */
async function guestAddsPhoto(world: World): Promise<void> {
  const guest = world.addDevice();
  await world.visit(guest, (page) => page.addPhoto(20_000).then(() => world.synced(page)));
  world.retire(guest);
  await world.pass(1);
}
