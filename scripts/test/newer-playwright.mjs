/** Playwright for Node.js 24. It leaves `using` uncompiled there, so older versions of Node.js must not find that code in their cache. */
import { createRequire } from 'node:module';
import { join } from 'node:path';

process.env.PWTEST_CACHE_DIR = join(import.meta.dirname, '../../node_modules/.cache/newer-playwright');
createRequire(import.meta.url)('@playwright/test/cli');
