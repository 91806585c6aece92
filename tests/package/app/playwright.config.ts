import { defineConfig } from '@playwright/test';

export default defineConfig({
  // Other tests copy examples, which have tests of their own, into this project.
  testMatch: 'cut.spec.ts',
  use: { baseURL: process.env.PAGE, launchOptions: JSON.parse(process.env.LAUNCH_OPTIONS ?? '{}') },
});
