/**
 * Checks the production build against its size budgets and verifies that read-only entry points contain no mutating
 * code, and that nothing of the demo is released. A document's imports are traced through Vite's manifest, a worker's through its import statements.
 */
import { readFileSync, readdirSync } from 'node:fs';
import { gzipSync } from 'node:zlib';
import type { Manifest } from 'vite';
import { changingSubject } from './changing-subject.ts';
import { demoBuild, ensureEveryBuild, productionBuild, serviceBuild, type BuildVariant } from './setup/build.ts';

const dist = productionBuild.directory;

/** In kB (1000 bytes), gzipped. */
const budgets = { firstPage: 244, engine: 442, sdk: 4.2 };

const texts = new Map<string, string>();
const problems = [];
await ensureEveryBuild();
const manifest = JSON.parse(readFileSync(`${dist}/.vite/manifest.json`, 'utf8')) as Manifest;
const assets = readdirSync(`${dist}/assets`);

const first = closure('index.html', false);
const workerOf = (entry: string) => `assets/${assets.find((name) => name.startsWith(`engine-${entry}-`))}`;
const fullEngine = workerClosure(workerOf('full'));
budget('first page, scripts and styles', [...first.files, ...first.styles], budgets.firstPage);
budget('whole engine', fullEngine, budgets.engine);
budget('SDK for hosts', ['conclave-embed.js'], budgets.sdk);

// Only the chart may import the chart library: no screen loads it until a chart is shown.
const chart = 'src/ui/time-chart/plot.tsx';
for (const key of Object.keys(manifest).filter((name) => name.endsWith('.html') || name.endsWith('.tsx'))) {
  const holds = closure(key, false).files.some((file) => read(file).includes('recharts'));
  if (holds !== (key === chart)) problems.push(`${key} ${holds ? 'loads' : 'does not load'} recharts`);
}
const onlyInDemo = {
  "the demo's sign-in": 'demo/credentials',
  "the requests of the demo's panel": 'demo/panel',
  "the demo's panel": 'demo-button',
  "the English messages of the demo's panel": 'Restore its speed',
  "the Chinese messages of the demo's panel": '恢复其速度',
};
const [demoCode, ...releasedCode] = [demoBuild, productionBuild, serviceBuild].map(scriptsOf);
for (const [what, mark] of Object.entries(onlyInDemo)) {
  if (!demoCode?.some(({ text }) => text.includes(mark)))
    problems.push(`the search for ${what} is broken: it finds nothing in the demo's build`);
  for (const { file, text } of releasedCode.flat()) if (text.includes(mark)) problems.push(`${file} contains ${what}`);
}
// A frame loads this one chunk only if its host asks for a scope beyond `read`.
const writing = manifest['embed.html']?.dynamicImports?.find((key) => manifest[key]?.name === 'flows');
if (writing === undefined || !/engine-full-/.test(closure(writing, false).files.map(read).join('')))
  problems.push('embed.html does not load the flows and the full engine lazily');
readOnly('wall.html', closure('wall.html', true).files);
readOnly('embed.html', closure('embed.html', true, writing).files);
if (writing !== undefined && closure('embed.html', false).keys.includes(writing))
  problems.push('embed.html starts with the flows');
for (const key of closure('embed.html', true, writing).keys.filter((name) => name.startsWith('src/flows/')))
  problems.push(`embed.html reaches ${key} without the flows`);

// Console, wall and frame share their pages: the same files, not copies.
const pagesOf = (document: string) => closure(document, true, writing).keys.filter(isPage).sort();
const pages = pagesOf('index.html');
console.log(`${'pages of all three documents'.padEnd(32)} ${String(pages.length).padStart(7)} chunks`);
if (pages.length === 0) problems.push('the search for pages is broken: it finds none in index.html');
for (const document of ['wall.html', 'embed.html'])
  if (pagesOf(document).join() !== pages.join()) problems.push(`${document} and index.html load different pages`);

readOnly('engine-read', workerClosure(workerOf('read')));
// What the console loads for a read-only user: everything except the commands, which load with the first plan.
readOnly('engine-full, read-only', workerClosure(workerOf('full'), isCommands));
// The build leaves out these clients of the library, which the service and the tests would still have.
for (const file of fullEngine)
  if (/\.jetstream(Manager)?\(/.test(read(file))) problems.push(`${file} calls the library's JetStream`);
// Positive control: the search must find mutating subjects in the full engine.
if (fullEngine.every((file) => changingSubject(read(file)) === undefined)) {
  problems.push('the search for mutating subjects is broken: it finds none in engine-full');
}

for (const problem of problems) console.error(`problem: ${problem}`);
process.exitCode = problems.length === 0 ? 0 : 1;

/**
 * All files that a document loads. With `lazy`, also its dynamic imports.
 * @param except a chunk that is not followed
 */
function closure(entry: string, lazy: boolean, except?: string) {
  const seen = new Set<string>();
  const queue = [entry];
  for (let key = queue.pop(); key !== undefined; key = queue.pop()) {
    const chunk = manifest[key];
    if (chunk === undefined || seen.has(key) || key === except) continue;
    seen.add(key);
    queue.push(...(chunk.imports ?? []), ...(lazy ? (chunk.dynamicImports ?? []) : []));
  }
  const chunks = [...seen].flatMap((key) => manifest[key] ?? []);
  return {
    keys: [...seen],
    files: chunks.map((chunk) => chunk.file).filter((file) => file.endsWith('.js')),
    styles: [...new Set(chunks.flatMap((chunk) => chunk.css ?? []))],
  };
}

function scriptsOf({ directory }: BuildVariant) {
  return readdirSync(directory, { recursive: true, encoding: 'utf8' })
    .filter((name) => name.endsWith('.js'))
    .map((name) => ({ file: `${directory}/${name}`, text: readFileSync(`${directory}/${name}`, 'utf8') }));
}

/** A screen that a route shows. */
function isPage(key: string) {
  return /^src\/pages\/(?!wall\/).*-page\.tsx$/.test(key);
}

/** All mutating code is reached through this chunk. */
function isCommands(file: string) {
  return /(^|\/)create-commands-/.test(file);
}

/**
 * A worker is a separate build that the manifest does not cover, so its chunks are found by searching the code for
 * their names.
 * @param beyond chunks that are not followed
 */
function workerClosure(entry: string, beyond: (name: string) => boolean = () => false): string[] {
  const seen = new Set([entry]);
  for (const file of seen) {
    for (const [, name = ''] of read(file).matchAll(/\.\/([\w.-]+\.js)/g))
      if (assets.includes(name) && !beyond(name)) seen.add(`assets/${name}`);
  }
  return [...seen];
}

/** @param limit kB */
function budget(name: string, files: readonly string[], limit: number) {
  const size = files.reduce((sum, file) => sum + gzipSync(read(file), { level: 9 }).length, 0) / 1000;
  console.log(`${name.padEnd(32)} ${size.toFixed(1).padStart(7)} kB of ${limit} kB in ${files.length} files`);
  if (size > limit) problems.push(`${name}: ${size.toFixed(1)} kB is over the budget of ${limit} kB`);
}

function readOnly(name: string, files: readonly string[]) {
  for (const file of files) {
    const found = changingSubject(read(file));
    if (found !== undefined) problems.push(`${name} reaches ${found} in ${file}`);
    // The full engine's own chunks reference it for shared code.
    if (!name.startsWith('engine-full') && /engine-full-/.test(read(file)))
      problems.push(`${name} references the full engine in ${file}`);
  }
}

/** @param file relative to dist */
function read(file: string) {
  const text = texts.get(file) ?? readFileSync(`${dist}/${file}`, 'utf8');
  texts.set(file, text);
  return text;
}
