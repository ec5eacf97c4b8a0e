// Bundles the web UI into content-hashed files with gzip copies, and lists them in files.txt for the master's class-path lookup.
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { build } from 'esbuild';
import { licenseNotices } from './licenses.mjs';
import { manualPages } from './manual.mjs';

const WEB = 'src/main/web';
const PUBLIC_PATH = '/moorage/ui';
const out = process.argv[2];

const { outputFiles, metafile } = await build({
  entryPoints: [join(WEB, 'main.tsx'), join(WEB, 'icon.svg')],
  entryNames: '[name]-[hash]',
  publicPath: PUBLIC_PATH,
  loader: { '.svg': 'copy', '.woff2': 'file' },
  plugins: [manualPages],
  mainFields: ['browser', 'module', 'main'],
  bundle: true,
  splitting: true,
  minify: true,
  metafile: true,
  write: false,
  outdir: 'unwritten',
  format: 'esm',
  target: 'es2022',
  legalComments: 'none', // They are in licenses.txt.
});

const files = new Map();
let index = readFileSync(join(WEB, 'index.html'), 'utf8');
for (const { path, contents } of outputFiles) {
  const name = basename(path);
  const unhashed = name.replace(/-\w+\./, '.');
  if (name.endsWith('.css') && unhashed !== 'main.css') continue; // main.css includes the styles of lazy chunks.
  files.set(name, contents);
  if (/\.(js|css)$/.test(name)) files.set(`${name}.gz`, gzipSync(contents));
  index = index.replace(`"${unhashed}"`, `"${PUBLIC_PATH}/${name}"`);
}
files.set('index.html', index);
files.set('plugin-frame.html', readFileSync(join(WEB, 'plugin-frame.html')));
files.set('licenses.txt', licenseNotices(Object.keys(metafile.inputs)));

mkdirSync(out, { recursive: true });
files.forEach((contents, name) => writeFileSync(join(out, name), contents));
writeFileSync(join(out, 'files.txt'), [...files.keys()].join('\n') + '\n');
