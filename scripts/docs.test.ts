import { existsSync, readFileSync, readdirSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { name } from '../package.json';
import { usage } from '#service/usage.ts';
import { root } from './setup/run.ts';

const pages = [...readdirSync(root), ...filesIn('docs')].filter((file) => file.endsWith('.md'));

test.each(pages)('every path, relative link and anchor in %s exists', (page) => {
  const paths = [...read(page).matchAll(/`((?:src|e2e|scripts|docs|examples)\/[\w./-]+)`/g)].map(
    ([, path = '']) => path,
  );
  expect([...paths, ...linksOf(page)].filter((target) => !exists(target))).toEqual([]);
});

// The package is not published, so the registry would supply whatever somebody else puts there under its name.
test.each(pages)('%s does not get the package from the registry', (page) => {
  expect(read(page)).not.toMatch(new RegExp(`\\b(npx|npm (i|install|exec))( +-[\\w-]*)* +${name}(?![\\w/-])`));
});

test("every page is in its section's index", () => {
  const inSections = pages.filter((page) => /^docs\/\w+\/(?!README)[^/]+$/.test(page));
  expect(inSections.filter((page) => !linksOf(join(dirname(page), 'README.md')).includes(page))).toEqual([]);
});

test('the reference has the options of --help, and no others', () => {
  const option = /--[a-z][a-z-]+/g;
  expect(new Set(read('docs/reference/command-line.md').match(option))).toEqual(new Set(usage.match(option)));
});

test('every message that the troubleshooting page quotes exists', () => {
  const source = [...filesIn('src/service'), ...filesIn('src/text/catalogues/en')]
    .filter((file) => /(?<!\.test)\.ts$/.test(file))
    .map(read)
    .join('\n');
  const quoted = [...read('docs/operate/troubleshooting.md').matchAll(/^\| "(.+?)"/gm)].map(([, text = '']) => text);
  expect(quoted).not.toEqual([]);
  expect(quoted.filter((text) => !source.includes(text))).toEqual([]);
});

test('every screenshot is shown on a page', () => {
  const shown = pages.flatMap(linksOf);
  expect(filesIn('docs/screenshots').filter((file) => !shown.includes(file))).toEqual([]);
});

test('every page that a comment of the product names exists', () => {
  const named = [...filesIn('src'), ...filesIn('examples')]
    .filter((file) => /(?<!\.test)\.tsx?$/.test(file))
    .flatMap((file) => read(file).match(/(?<!\w\/)docs\/[\w/-]+\.md(#[\w-]+)?/g) ?? []);
  expect(named).not.toEqual([]);
  expect(named.filter((target) => !exists(target))).toEqual([]);
});

function read(file: string) {
  return readFileSync(join(root, file), 'utf8');
}

function filesIn(folder: string) {
  return readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' }).map((file) => join(folder, file));
}

function proseOf(page: string) {
  return read(page).replaceAll(/^```[^]*?^```/gm, '');
}

/** The targets of a page's relative links, from the root of the repository. */
function linksOf(page: string) {
  return [...proseOf(page).matchAll(/\]\((?!https?:)([^)]+)\)/g)].map(([, link = '']) =>
    link.startsWith('#') ? page + link : join(dirname(page), link),
  );
}

/** @param target a path, which may end in a heading's anchor as GitHub forms it */
function exists(target: string) {
  const [file = '', anchor] = target.split('#');
  if (!existsSync(join(root, file))) return false;
  if (anchor === undefined) return true;
  return [...proseOf(file).matchAll(/^#+ (.+)$/gm)].some(
    ([, heading = '']) =>
      heading
        .toLowerCase()
        .replaceAll(/[^\w -]/g, '')
        .replaceAll(' ', '-') === anchor,
  );
}
