// The page needs no bundler: the build is a copy of its files, and of Tabring as one file.
import { cpSync, readFileSync, rmSync, writeFileSync } from 'node:fs';

rmSync('dist', { recursive: true, force: true });
cpSync('index.html', 'dist/index.html');
cpSync('src', 'dist/src', { recursive: true });
// Yarn keeps packages in zip files, which cpSync cannot read.
writeFileSync('dist/tabring.min.js', readFileSync(new URL('../tabring.min.js', import.meta.resolve('tabring'))));
console.log('The page is in dist. "npm start" serves it.');
