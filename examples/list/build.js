// The page needs no bundler: the build is a copy of its files, and of Tabring as one file.
import { cpSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { writeServiceWorker } from 'tabring/vite';

// Vite finds each package in development. The built page finds only those of its import map.
const page = readFileSync('index.html', 'utf8');
for (const file of readdirSync('src', { recursive: true }).filter((name) => name.endsWith('.js'))) {
  const imports = readFileSync(`src/${file}`, 'utf8').matchAll(/^import\s(?:[^'"]*\sfrom\s+)?['"]([@\w][^'":]*)['"]/gm);
  for (const [, name] of imports) {
    if (page.includes(`"${name}":`) || page.includes(`"${name.replace(/[^/]*$/, '')}":`)) continue;
    console.error(`src/${file} imports "${name}", which the import map in index.html lacks.`);
    console.error('To let Vite build the page, run: npm pkg set scripts.build="vite build"');
    process.exit(1);
  }
}

rmSync('dist', { recursive: true, force: true });
cpSync('public', 'dist', { recursive: true });
cpSync('index.html', 'dist/index.html');
cpSync('src', 'dist/src', { recursive: true });
// Yarn keeps packages in zip files, which cpSync cannot read.
writeFileSync('dist/tabring.min.js', readFileSync(new URL('../tabring.min.js', import.meta.resolve('tabring'))));
writeFileSync('dist/tabring-elements.js', readFileSync(new URL(import.meta.resolve('tabring/elements'))));
writeServiceWorker('dist');
console.log('The page is in dist. "npm start" serves it.');
