import { expect, test } from 'vitest';
import { changedFiles, selectFor } from './changed.mjs';
import { checksFor, installations } from './preparations.mjs';

/** @param {...string} files */
function stepsFor(...files) {
  const selection = selectFor(files);
  return selection && Object.keys({ ...installations({}, true, selection), ...checksFor(selection) });
}

test('a change to a page needs the static checks and its unit tests, but no build, server or browser', () => {
  const page = 'src/pages/servers/servers-page.tsx';
  expect(stepsFor(page)).toEqual(['dead code', 'types', 'messages', 'lint', 'layers', 'format']);
  expect(selectFor([page])).toMatchObject({ related: expect.arrayContaining([page]), realTests: [], browserTests: [] });
});

test('a change to the manual runs the tests that read it', () => {
  expect(stepsFor('docs/reference/findings.md')).toEqual(['format']);
  expect(selectFor(['docs/reference/findings.md'])?.related).toContain('src/testing/findings-manual.test.ts');
});

test('a deleted file is looked for by the checks of the whole source', () => {
  expect(stepsFor('src/lib/deleted.ts')).toEqual(['dead code', 'types']);
});

test('a changed test on real servers or in a browser runs, with what it needs', () => {
  const [real, browser] = ['src/engine/tiers.real.test.ts', 'e2e/client.e2e.ts'];
  expect(selectFor([real, browser])).toMatchObject({ realTests: [real], browserTests: [browser] });
  expect(stepsFor(real)).toContain('nats-server');
  expect(stepsFor(browser)).toEqual(expect.arrayContaining(['nats-server', 'Chromium', 'builds and their sizes']));
});

test.each(['package-lock.json', 'vite.config.ts', '.oxlintrc.json'])('a change to %s runs everything', (file) => {
  expect(selectFor(['README.md', file])).toBeNull();
});

test('a commit that git does not know is named', async () => {
  await expect(changedFiles('no-such-commit')).rejects.toThrow('"no-such-commit"');
});
