/**
 * Tests of faults have browsers of their own, in addition to a server and tabs. Their profiles are deleted after the
 * test.
 */
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test as base } from '../fixtures.ts';
import { inSqlite } from '../launch.ts';
import { Device, type DeviceOptions } from './device.ts';

interface Fixtures {
  /** On a new profile, or on that of a browser that has ended. */
  startDevice: (profile?: string, options?: DeviceOptions) => Promise<Device>;
}

export const test = base.extend<Fixtures>({
  // The cluster is requested so that its pages are closed after the devices' own.
  startDevice: async ({ cluster: _, launchOptions }, use) => {
    const ofProject = launchOptions.args?.filter((flag) => flag === inSqlite) ?? [];
    const folder = await mkdtemp(join(tmpdir(), 'tabring-devices-'));
    const devices: Device[] = [];
    await use(async (profile, options) => {
      const args = [...ofProject, ...(options?.args ?? [])];
      const device = await Device.start(profile ?? (await mkdtemp(join(folder, 'profile-'))), { ...options, args });
      devices.push(device);
      return device;
    });
    for (const device of devices) await device[Symbol.asyncDispose]();
    await rm(folder, { recursive: true, force: true });
  },
});
