import { posix } from 'node:path';
import { expect, test } from 'vitest';
import { buildInputs } from '../setup/build.mjs';
import { covers, guards } from './guards.mjs';
import { PartInputs } from './inputs.mjs';
import { parts } from './parts.mjs';

const inputs = new PartInputs();
const entries = [...new Set(Object.values(guards).flat())];
const filesByPart = Object.entries(parts).map(([name, part]) => ({ name, files: inputs.filesOf(name, part) }));
/** @param {string} file */
const dueAfter = (file) => filesByPart.flatMap(({ name, files }) => (files.includes(file) ? [name] : []));

test('every part has tests, and declares what it guards', () => {
  expect(Object.keys(guards)).toEqual(Object.keys(parts));
  expect(Object.entries(parts).filter(([, part]) => inputs.testsOf(part).length === 0)).toEqual([]);
});

test('every folder of the source is guarded by a part', () => {
  const source = buildInputs().filter((file) => file.startsWith('src/'));
  const unguarded = source.filter((file) => !entries.some((entry) => covers(entry, file)));
  expect([...new Set(unguarded.map((file) => posix.dirname(file)))]).toEqual([]);
});

test('every guard names something that exists', () => {
  expect(entries.filter((entry) => inputs.sourceOf(entry).length === 0)).toEqual([]);
});

test('a change to the manual makes only the parts due that check what it says', () => {
  const pages = ['README.md', 'CONTRIBUTING.md', 'CHANGELOG.md', ...inputs.sourceOf('docs/')].filter((file) =>
    file.endsWith('.md'),
  );
  expect(pages.filter((page) => dueAfter(page).length > 0)).toEqual([
    'docs/reference/findings.md',
    'docs/reference/roles.md',
  ]);
  expect(dueAfter('docs/operate/examples/oauth2-proxy.cfg')).toEqual(['single-sign-on']);
});

test('a change to the list of known misses makes no part due', () => {
  expect(dueAfter('scripts/performance/known-misses.mjs')).toEqual([]);
});

test('a part depends on the test code that it imports, and not on the unit tests of what it guards', () => {
  expect(dueAfter('src/testing/plans/judge.ts')).toEqual(['plans']);
  expect(dueAfter('src/testing/plans/judge.test.ts')).toEqual([]);
  expect(dueAfter('src/domain/actions/arrival/arrival.ts')).toEqual(['matrix/servers', 'plans']);
  expect(dueAfter('src/domain/actions/arrival/arrival.test.ts')).toEqual([]);
  expect(dueAfter('package-lock.json')).toEqual(Object.keys(parts));
});

// Each of these files has had a fault that only this part found.
test.each([
  ['src/domain/cluster/assembly/rounds.ts', 'truth'],
  ['src/state/cluster/use-late-marks.ts', 'truth'],
  ['src/engine/serving/watch.ts', 'questions/fortnight'],
  ['src/engine/modules/activity/stream-changes.ts', 'properties'],
  ['src/domain/cluster/balance/unread.ts', 'workloads/generated'],
  ['src/domain/cluster/balance/flows.ts', 'quiet'],
  ['src/domain/cluster/diagnosis/work/max-deliver.ts', 'findings'],
  ['src/domain/cluster/losses/compare.ts', 'findings'],
  ['src/ui/place.ts', 'keyboard'],
  ['src/domain/cluster/assembly/streams.ts', 'service/memory'],
  ['src/ui/lazy-component.tsx', 'service/first-view'],
  ['src/domain/config/stream/rules-sources.ts', 'rules'],
  ['src/transport/deadline.ts', 'slow-links'],
])('a change to %s makes %s due', (file, part) => {
  expect(dueAfter(file)).toContain(part);
});

test('no build depends on a test', () => {
  expect(buildInputs()).toContain('src/service/main.ts');
  expect(buildInputs().filter((file) => /\.test\.|\/testing\//.test(file))).toEqual([]);
});
