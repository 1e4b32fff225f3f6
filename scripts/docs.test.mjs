// @ts-check
import { existsSync, readFileSync, readdirSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { root } from './setup/run.mjs';

const pages = readdirSync(`${root}/docs`, { recursive: true, encoding: 'utf8' })
  .filter((file) => file.endsWith('.md'))
  .map((file) => `docs/${file}`);

test.each(['README.md', 'CONTRIBUTING.md', ...pages])('every path and relative link in %s exists', (page) => {
  const text = readFileSync(join(root, page), 'utf8');
  const paths = [...text.matchAll(/`((?:src|e2e|scripts)\/[\w./-]+)`/g)].map(([, path = '']) => path);
  const links = [...text.matchAll(/\]\(([\w./-]+)(?:#[\w-]+)?\)/g)].map(([, link = '']) => join(dirname(page), link));
  expect([...paths, ...links].filter((path) => !existsSync(join(root, path)))).toEqual([]);
});

// The package is not published, so the registry would supply whatever somebody else puts there under its name.
test.each(['README.md', 'CONTRIBUTING.md', ...pages])('%s does not get the package from the registry', (page) => {
  const { name } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));
  const fromRegistry = new RegExp(`\\b(npx|npm (i|install|exec))( +-[\\w-]*)* +${name}(?![\\w/-])`);
  expect(readFileSync(join(root, page), 'utf8')).not.toMatch(fromRegistry);
});

test('every screenshot is shown on a page', () => {
  const text = ['README.md', ...pages].map((page) => readFileSync(join(root, page), 'utf8')).join('\n');
  const shown = [...text.matchAll(/!\[.*\]\((?:docs\/)?screenshots\/(.+)\)/g)].map(([, file]) => file);
  expect(readdirSync(`${root}/docs/screenshots`).filter((file) => !shown.includes(file))).toEqual([]);
});
