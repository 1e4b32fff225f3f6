import { readFileSync } from 'node:fs';
import { posix } from 'node:path';
import MiniSearch from 'minisearch';
import { expect, test } from 'vitest';
import { manualIndex, manualPath, manualSections } from '#text/manual.ts';
import { manualFiles } from './manual.ts';
import { root } from './run.ts';

const files = manualFiles('styles.css');
const pages = new Map(
  [...files].filter(([path]) => path.endsWith('.html')).map(([path, html]) => [path, String(html)] as const),
);
const index = MiniSearch.loadJSON(String(files.get(manualIndex.file)), manualIndex.options);

function exists(target: string) {
  const [path = '', anchor] = target.split('#');
  return files.has(path) && (anchor === undefined || pages.get(path)!.includes(` id="${anchor}"`));
}

test('every link from the product leads to a section', () => {
  // Another test holds these rows to the product's codes.
  const rows = readFileSync(`${root}/docs/reference/findings.md`, 'utf8').matchAll(/^\| `(\w+)` \| (?:P\d|advice)/gm);
  const sections = [...Object.keys(manualSections), ...rows.map(([, finding]) => ({ finding }))];
  expect(sections).toContainEqual({ finding: 'serverSilent' });
  expect(sections.map((one) => manualPath(one as never)).filter((target) => !exists(target))).toEqual([]);
});

test('every link and picture in the manual is shipped with it', () => {
  const targets = [...pages].flatMap(([path, page]) =>
    [...page.matchAll(/<(?:a|img) [^>]*?(?:href|src)="([^"]*)"/g)]
      .map(([, href = '']) => href)
      .filter((href) => !href.startsWith('https:'))
      .map((href) => (href.startsWith('#') ? path + href : posix.join(posix.dirname(path), href))),
  );
  expect(targets.length).toBeGreaterThan(pages.size);
  expect(targets.filter((target) => !exists(target))).toEqual([]);
});

test('only what a page links to is shipped', () => {
  const html = [...pages.values()].join('');
  const others = [...files.keys()].filter((path) => !pages.has(path) && path !== manualIndex.file);
  expect(others.filter((path) => !html.includes(`${posix.basename(path)}"`))).toEqual([]);
});

test('a page is marked in its own contents', () => {
  const unlisted = [...pages].filter(([, page]) => !page.includes('aria-current')).map(([path]) => path);
  expect(unlisted).toEqual(['index.html', 'security.html']);
});

test('everything that the search can find exists', () => {
  expect(index.search(MiniSearch.wildcard).filter(({ id }) => !exists(String(id)))).toEqual([]);
});

test.each([
  ['back up a stream', 'use/backups.html#back-up-a-stream'],
  ['How do I restore a stream', 'use/backups.html#restore-a-stream'],
  ['alertman', 'operate/webhook.html#alertmanager'],
  ['metaNoQuorum', 'reference/findings.html#meta-group-and-links'],
])('a search for "%s" finds its section first', (query, section) => {
  expect(index.search(query)[0]?.id).toBe(section);
});
