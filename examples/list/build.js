// The page needs no bundler: the build is a copy of its files, and of Tabring as one file.
import { cpSync, rmSync } from 'node:fs';

rmSync('dist', { recursive: true, force: true });
cpSync('index.html', 'dist/index.html');
cpSync('src', 'dist/src', { recursive: true });
cpSync(new URL('../tabring.min.js', import.meta.resolve('tabring')), 'dist/tabring.min.js');
console.log('The page is in dist. "npm start" serves it.');
