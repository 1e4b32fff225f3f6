/** The deployment examples repeat what the code defines, and nothing else would notice if they fell behind. */
import { readFileSync, readdirSync } from 'node:fs';
import { expect, test } from 'vitest';
import schema from '../deploy/helm/conclave/values.schema.json';
import { name, version } from '../package.json';
import { readConfig } from '#domain/session/installation/config.ts';
import { readCommandLine } from '#service/command-line.ts';
import { printHeaders } from '#service/headers-command.ts';
import { usage } from '#service/usage.ts';
import { variableOf } from '#service/variables.ts';
import { demoAccounts } from './cluster/accounts.ts';
import { root } from './setup/run.ts';

const manual = [
  'start/install',
  'operate/deploy',
  'operate/containers',
  'operate/kubernetes',
  'operate/static-hosting',
  'operate/accounts',
  'reference/config',
]
  .map((page) => readFileSync(`${root}/docs/${page}.md`, 'utf8'))
  .join('\n');
const examples = readdirSync(`${root}/docs/operate/examples`);
const everything = [manual, ...examples.map(example), ...['Dockerfile', 'compose.yaml'].map(deployed)].join('\n');
const { faults } = readConfig(Buffer.from(example('config.json')));

test('the manual links to every example', () => {
  const pages =
    manual + ['automation', 'sign-in'].map((page) => readFileSync(`${root}/docs/operate/${page}.md`, 'utf8')).join();
  expect(examples.filter((file) => !pages.includes(`examples/${file})`))).toEqual([]);
});

test('config.json is valid', () => {
  expect(faults).toEqual([]);
});

test.each([
  ['nginx', 'nginx.conf', 'conclave-headers.conf'],
  ['caddy', 'Caddyfile', 'conclave-headers.caddy'],
] as const)('the example for %s includes what "conclave headers" prints for config.json', (webServer, site, file) => {
  const printed = printHeaders(
    { kind: 'headers', webServer },
    [`${root}/docs/operate/examples/config.json`],
    () => undefined,
  );
  expect(example(file)).toBe(`${printed.ok ? printed.value : printed.error.problem}\n`);
  expect(example(site)).toContain(`/etc/${webServer}/${file}`);
});

test.each([
  ['the commands of the manual', manual, /(?:^ +(?:sudo )?conclave(?: open)?|conclave:[\d.]+) (--.*)$/gm],
  ['the text of the manual', manual, /`(--[\w-]+ [A-Z]+)`/g],
  ['conclave.service', example('conclave.service'), /^ExecStart=.* conclave (.*)$/gm],
])('the options in %s exist', (_, text, pattern) => {
  const lines = found(text, pattern);
  expect(lines).not.toEqual([]);
  expect(lines.filter((line) => !readCommandLine(line.split(/,? /)).ok)).toEqual([]);
});

test('the variables of the containers and the options of the chart exist', () => {
  const options = found(usage, /--([a-z-]+)/g);
  expect(options.map(variableOf)).toEqual(expect.arrayContaining(found(everything, /(CONCLAVE_(?!TOKEN\b)\w+)/g)));
  const { properties, definitions } = schema;
  expect(options).toEqual(
    expect.arrayContaining([...properties.options.propertyNames.anyOf[0]!.enum!, ...definitions.fileOption.enum]),
  );
});

test('tunnels and probes use the default port', () => {
  const line = readCommandLine([]);
  const ports = [
    /127\.0\.0\.1:(?![48]222)(\d+)/g,
    /-L (\d+):/g,
    /port-forward \S+ (\d+):/g,
    /port-forward \S+ \d+:(\d+)/g,
  ];
  for (const pattern of ports) expect(found(everything, pattern).map(Number)).toEqual([line.ok && line.value.port]);
});

test('the packed file and the image are named after this version', () => {
  expect(found(everything, /([\w-]+-[\d.]+)\.tgz/g)).toEqual([`${name}-${version}`]);
  expect(found(everything, /\/conclave:([\d.]+)/g)).toEqual([version]);
  expect(found(deployed('helm/conclave/Chart.yaml'), /^(?:version|appVersion): (.*)/gm)).toEqual([version]);
});

test("observers get the same subjects as the demo's", () => {
  const exported = /"(\S+)",(?: response_type: stream,)? accounts: \[MON\]/g;
  const subjects = found(demoAccounts('2.15.0').text, exported);
  expect(subjects).not.toEqual([]);
  expect(found(example('accounts.conf'), exported)).toEqual(subjects);
  expect(found(example('accounts.conf'), /^ +\{ \w+: \{ account: "\$SYS", subject: "(\S+)"/gm)).toEqual(subjects);
  const loops = found(example('accounts.sh'), /^ +for \w+ in ([^;]+); do$/gm).join(' ');
  expect(found(loops, /'(\S+)'/g)).toEqual(subjects);
});

test("a tenant gets the same subject as the demo's", () => {
  const exported = /"(\S+)", response_type: stream, accounts: \[ORDERS\]/g;
  const subjects = ['$SYS.REQ.ACCOUNT.ORDERS.JSZ'];
  expect(found(demoAccounts('2.15.0').text, exported)).toEqual(subjects);
  expect(found(example('accounts.conf'), exported)).toEqual(subjects);
  expect(found(example('accounts.conf'), /imports: \[\{ service: \{ account: "\$SYS", subject: "(\S+)"/g)).toEqual(
    subjects,
  );
});

function deployed(file: string) {
  return readFileSync(`${root}/deploy/${file}`, 'utf8');
}

function example(file: string) {
  return readFileSync(`${root}/docs/operate/examples/${file}`, 'utf8');
}

/** The first group of each match, sorted and without duplicates. */
function found(text: string, pattern: RegExp) {
  return [...new Set([...text.matchAll(pattern)].map(([, group = '']) => group))].toSorted();
}
