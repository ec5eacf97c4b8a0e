// An esbuild plugin that turns a page of the manual into a module that exports its HTML.
import { readFileSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import MarkdownIt from 'markdown-it';

const ROOT = '../..';
const EXTERNAL = /^[a-z]+:/;
const COMMENT = /^<!--.*-->$/s;

// HTML in a page is escaped, which is this library's default.
const markdown = new MarkdownIt();
markdown.renderer.rules.table_open = () => '<div class="table"><table>';
markdown.renderer.rules.table_close = () => '</table></div>';

/** The anchor of a heading, by the rule of Git hosts. */
const anchor = (heading) => heading.toLowerCase().replace(/[^\w -]/g, '').replaceAll(' ', '-');

/** Points a link at the console's route. A link to a file that the master does not serve becomes text. */
function rewriteLink(link, page) {
  const target = link.attrGet('href');
  if (EXTERNAL.test(target)) return;
  const [path, section] = target.split('#');
  const file = relative(ROOT, path ? join(dirname(page), path) : page);
  const name = file.match(/^docs\/(.*)\.md$/)?.[1];
  link.attrs = [name ? ['href', `#/manual/${name}${section ? `?section=${section}` : ''}`] : ['data-file', file]];
}

function render(page) {
  const tokens = markdown.parse(readFileSync(page, 'utf8'), {});
  tokens.forEach((token, index) => {
    if (token.type === 'heading_open') token.attrs = [['id', `section-${anchor(tokens[index + 1].content)}`], ['tabindex', '-1']];
    // The Content Security Policy forbids the style attribute that aligns a table's cell.
    if (token.attrGet('style')) token.attrs = token.attrGet('style').endsWith('right') ? [['class', 'numeric']] : null;
    if (token.type === 'inline' && COMMENT.test(token.content)) token.children = [];
    token.children?.filter(({ type }) => type === 'link_open').forEach((link) => rewriteLink(link, page));
  });
  return markdown.renderer.render(tokens, markdown.options, {});
}

/** Imports each image, so that esbuild copies it and supplies its URL. */
function toModule(html) {
  const parts = html.split(/(?<=<img src=")([^"]+)/);
  const imports = parts.map((part, index) => (index % 2 ? `import image${index} from ${JSON.stringify(`./${part}`)};` : ''));
  const terms = parts.map((part, index) => (index % 2 ? `image${index}` : JSON.stringify(part)));
  return `${imports.join('')} export default ${terms.join(' + ')};`;
}

export const manualPages = {
  name: 'manual',
  setup(build) {
    build.onLoad({ filter: /\.md$/ }, ({ path }) => ({ contents: toModule(render(path)) }));
    build.onLoad({ filter: /\/docs\/images\/[^/]+$/ }, ({ path }) => ({ contents: readFileSync(path), loader: 'file' }));
  },
};
