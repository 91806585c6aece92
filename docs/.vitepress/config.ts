/** The site of the documentation: `npm run docs` builds it, `npm run docs:dev` serves it while one writes. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { defineConfig } from 'vitepress';
import llmstxt from 'vitepress-plugin-llms';
import { showLiveRing } from './first-page.ts';
import { checkLinks, followLinks, repositoryAddress, slugify } from './links.ts';
import { addressOf, reference, root, sidebar } from './pages.ts';

const target = 'es2022';
const icon = readFileSync(join(root, 'web/theme/favicon.svg'), 'utf8');

/**
 * llms.txt, llms-full.txt, and a copy of each page as Markdown. The plugin moves a folder's first page out of the folder, which
 * breaks that page's links. So those pages are left out, and with them the API reference.
 */
const textsForModels = llmstxt({
  details:
    'Begin with the pages of "Build an application", and with PROMISES.md. The type declarations in the package describe each function and option.',
  ignoreFiles: ['**/README.md', `${reference}/**`],
  sidebar: sidebar().map(({ text, items }) => ({
    text,
    items: items.filter(({ link }) => !/\/(index\.md)?$/.test(link)),
  })),
  injectLLMHint: false,
});

export default defineConfig({
  title: 'Tabring',
  description: 'An always-writeable key-value store whose nodes are browser tabs',
  head: [['link', { rel: 'icon', href: `data:image/svg+xml,${encodeURIComponent(icon)}` }]],
  srcDir: root,
  srcExclude: ['tests/repository/api/**', 'test-results/**', 'site/html/**'],
  rewrites: addressOf,
  outDir: join(root, 'site/html'),
  markdown: {
    anchor: { slugify },
    config: (md) => md.use(followLinks).use(showLiveRing),
    image: { lazyLoading: true },
    theme: { light: 'github-light-high-contrast', dark: 'github-dark' },
  },
  themeConfig: {
    search: { provider: 'local' },
    outline: { level: [2, 3] },
    sidebar: sidebar(),
    ...(repositoryAddress && { socialLinks: [{ icon: 'github', link: repositoryAddress }] }),
  },
  buildEnd: checkLinks,
  // The demo page has its own settings and static files.
  vue: { template: { compilerOptions: { isCustomElement: (tag) => tag.startsWith('tb-') } } },
  vite: {
    configFile: false,
    publicDir: false,
    plugins: [textsForModels],
    // The present esbuild cannot write for the older browsers that VitePress names.
    build: { target, chunkSizeWarningLimit: 1000 },
    optimizeDeps: { entries: [], esbuildOptions: { target } },
  },
});
