// @ts-check
/**
 * Everything that `npm test` leaves out. A name stands for all parts that begin with it: `matrix` for `matrix/page`.
 * `guards.mjs` has the source that each part guards.
 */
import { listFiles } from '../setup/checkout.mjs';
import { browserTests, checks, filtered, mentions, onServers, units } from './kinds.mjs';

/** @typedef {import('./kinds.mjs').Run & { what: string, isOnlyByName?: true }} Part `what` it checks */

const filesWithProperties = () =>
  listFiles('src').filter((file) => /\.test\.tsx?$/.test(file) && mentions(file, "/property';"));

/** Long tests on real servers that are parts of their own. */
const apart = {
  levels: 'src/testing/levels',
  recipes: 'src/testing/recipes',
  replicas: 'src/testing/verification',
  fleet: 'src/engine/large-account',
  resend: 'src/testing/resend',
  handovers: 'src/testing/handovers',
};

const otherRealTests = () =>
  ['src', 'scripts']
    .flatMap(listFiles)
    .filter((file) => file.includes('.real.test.') && !Object.values(apart).some((own) => file.startsWith(own)));

/** @type {Readonly<Record<string, Part>>} */
export const parts = {
  screens: {
    what: 'The browser tests tagged @screens: tours of all screens, and the long journeys of single ones',
    ...browserTests('page', '--grep=@screens'),
  },
  browser: {
    what: 'The browser tests tagged @verify',
    ...browserTests('page', '--grep=@verify'),
  },
  'modes/page': {
    what: 'The browser tests of CI, in page-only mode. CI has run them, so this part runs only if it is named.',
    ...browserTests('page', '--grep-invert=@screens|@verify|@matrix'),
    isOnlyByName: true,
  },
  'modes/service': {
    what: 'The browser tests of CI and those tagged @screens or @verify, through the service',
    ...browserTests('service', '--grep-invert=@matrix'),
  },
  'matrix/faults': {
    what: 'Every fault for every action',
    ...units('src/commands/faults', 'src/commands/asset-faults'),
  },
  'matrix/servers': {
    what: 'The tests on real servers, with their older release lines and all their cases',
    ...onServers('real', ...otherRealTests()),
    load: 'suite',
  },
  'matrix/page': {
    what: 'The browser tests tagged @matrix: themes, states and sizes',
    ...browserTests('page', '--grep=@matrix'),
  },
  'matrix/service': {
    what: 'The browser tests tagged @matrix, through the service',
    ...browserTests('service', '--grep=@matrix'),
  },
  'levels/ways-in': {
    what: 'From the packed file to a new stream and a step-down, on each common set-up (needs Go, for the nats CLI)',
    ...checks('ways-in.check'),
    load: 'alone',
  },
  'levels/truth': {
    what: 'One cluster at all levels of access: equal numbers, four faults, and 3,000 streams within the budget',
    ...onServers('real', apart.levels, '--no-file-parallelism'),
  },
  'levels/footprint': {
    what: 'Ten minutes of an open page in an account with every limit and a stream of advisories: 64 KiB a minute at most',
    ...checks('footprint.check'),
  },
  'levels/recipes': {
    what: 'Each configuration that adds a system user keeps the clients and the streams (needs Go, for nsc)',
    ...onServers('real', apart.recipes),
  },
  'slow-links': {
    what: 'Five minutes each of a distant leaf node, a slow link and short freezes: no server down, no incident',
    ...checks('slow-links.check', '--workers=5'),
  },
  'lost-disks': {
    what: 'One and three servers that return with empty disks: the alert, the question, Create again, and the old disks',
    ...checks('lost-disks.check', '--workers=3'),
  },
  'other-browsers': {
    what: 'Signing in, the main screens, a step-down and a crash in Firefox and WebKit',
    ...checks('other-browsers.check'),
    needs: ['newest server', 'browser', 'other browsers'],
    load: 'busy',
  },
  truth: {
    what: 'What the pages show while servers are killed, frozen or cut off, streams are full and consumers stall',
    ...checks('truth.check'),
  },
  emergency: {
    what: 'Repairs without the audit stream, a rescue after real ten minutes, and a full and a read-only state disk',
    ...checks('checks/emergency/'),
  },
  calm: {
    what: 'A replica that is held back is shown as lagging within 10 s',
    ...checks('calm.check'),
  },
  findings: {
    what: 'Real failures raise their findings in time, and repairs clear them (needs Linux on amd64, unshare, prlimit)',
    ...onServers('findings'),
  },
  'workloads/generated': {
    what: '240 random workloads: losses and refusals are found, healthy ones are quiet, true counts are within bounds',
    ...onServers('workloads', 'generated.workloads'),
  },
  'workloads/known': {
    what: 'Losses that hide behind good figures are found, and planned waits raise no alarm',
    ...onServers('workloads', 'known.workloads'),
  },
  'workloads/busy': {
    what: 'Busy consumers show no loss in elections, a freeze and a lost disk',
    ...onServers('workloads', 'busy.workloads'),
  },
  'workloads/sites': {
    what: 'Random mirrors and sources on 2.15 and 2.11, over cut and frozen links: losses are found and counted, and only those',
    ...onServers('workloads', 'sites.workloads'),
    load: 'busy',
  },
  plans: {
    what: 'Generated actions under traffic and kills, from 2.10 on: nothing disappears that the plan did not name',
    ...onServers('plans-*'),
    load: 'busy',
  },
  quiet: {
    what: 'Half an hour of traffic, hard but healthy workloads and a rolling restart: no false finding, mark or lag',
    ...checks('quiet.check'),
    load: 'busy',
  },
  demo: {
    what: 'Each demo stays healthy and level (CONCLAVE_DEMO_MINUTES); the tour, each fault of the panel, and older data',
    ...checks('checks/demo/', '--workers=2'),
    load: 'suite',
  },
  repairs: {
    what: 'Each repair guide, from broken to healthy, with the messages counted',
    ...onServers('repairs'),
    load: 'alone',
  },
  replicas: {
    what: 'Verifying replicas: damaged files are found, located and repaired, and busy healthy streams are equal',
    ...onServers('real', apart.replicas),
  },
  resend: {
    what: 'Failed messages reach nats.go and nats.js once more, also if the service or a leader is killed (needs Go)',
    ...onServers('real', apart.resend, '--no-file-parallelism'),
    needs: ['every server', 'service'],
    load: 'suite',
  },
  handovers: {
    what: 'Conversions and failovers under traffic lose nothing, with kills and a full disk (needs Go, Linux, unshare)',
    ...onServers('real', apart.handovers, '--no-file-parallelism'),
    needs: ['every server', 'service'],
    load: 'suite',
  },
  fleet: {
    what: 'An account with 10,400 consumers: read at each level of access, one followed on screen, one acted on',
    ...onServers('real', apart.fleet),
    load: 'busy',
  },
  maintenance: {
    what: 'Restarts through the pages under traffic: no message lost or doubled, no long pause, no webhook message',
    ...checks('maintenance.check'),
  },
  replacement: {
    what: 'The four fates of a dead server on 2.15 and 2.10: from its incident to "Healthy" in eight clicks, under traffic',
    ...checks('replacement.check'),
  },
  spread: {
    what: 'Spreading replicas to a new server under traffic, with the page closed half-way',
    ...checks('spread.check'),
  },
  'automation/gate': {
    what: 'The example scripts under traffic; no second grant after a lag, an expiry, a dead script or a killed service',
    ...checks('automation/gate'),
  },
  'automation/churn': {
    what: '`conclave check` stays good for ten minutes while a stream is created and deleted every 8 s',
    ...checks('automation/churn', '--workers=2'),
    needs: ['newest server and 2.10', 'browser'],
  },
  stops: {
    what: 'Random faults on 2.15 and 2.10: after each "safe to stop" the server is stopped, and all else keeps working',
    ...checks('checks/stops/', '--workers=5'),
    needs: ['newest server and 2.10', 'browser'],
    load: 'alone',
  },
  'automation/slow-link': {
    what: 'A scripted restart and a check over 300 ms and 1 Mbit/s, with 3,000 consumers',
    ...checks('automation/slow-link'),
  },
  'automation/check': {
    what: '`conclave check`, with and without the service, beside `nats server check` on five faults',
    ...checks('automation/check'),
  },
  'live-subjects/flood': {
    what: 'A watch at 100,000 messages a second: the counts add up, and the page, monitoring and other tenants do not wait',
    ...checks('live-subjects/flood'),
    load: 'alone',
  },
  'live-subjects/trace': {
    what: 'Traces across a gateway, a leaf node and imports beside `nats trace`, and the refusal for a leaf node on 2.10',
    ...checks('live-subjects/trace'),
    needs: ['newest server and 2.10', 'browser', 'nats CLI'],
  },
  'questions/steps': {
    what: 'Where a subject goes, what happened at a time, and the report: three steps each on the realistic cluster',
    ...checks('questions/steps'),
    load: 'busy',
  },
  'questions/fortnight': {
    what: 'Fourteen simulated days of 10,000 streams: disk, memory, and a short outage found from its stream (needs Linux)',
    ...checks('questions/fortnight'),
    load: 'busy',
  },
  'questions/audit': {
    what: 'The report beside `nats audit analyze` on a badly configured cluster, and what it must not hold (needs Go)',
    ...checks('questions/audit'),
  },
  evacuation: {
    what: 'Evacuating servers with many streams under traffic',
    ...onServers('real', 'src/commands/evacuation.real.test.ts'),
    env: { CONCLAVE_EVACUATED_STREAMS: '60' },
  },
  rules: {
    what: 'The validation of the wizards, and the configuration that they expect back, on every release line',
    ...onServers('real', 'agreement.real.test.ts', 'round-trip.real.test.ts'),
    env: { CONCLAVE_EVERY_LINE: '1' },
  },
  exports: {
    what: 'Exported commands, configuration files and backups against the nats CLI',
    runner: 'vitest',
    args: ['--config=vitest.exports.config.ts'],
    isOwnTest: filtered(/\.cli\.ts$/, []),
    needs: ['newest server and 2.10', 'nats CLI'],
    load: 'waiting',
  },
  parity: {
    what: 'The pages show the numbers of the nats CLI',
    ...checks('parity.check'),
    needs: ['newest server', 'browser', 'nats CLI'],
    load: 'busy',
  },
  jobs: {
    what: 'The clicks, keys and seconds of the jobs of an operator; none may take more steps than it did',
    ...checks('checks/jobs/'),
    load: 'busy',
  },
  keyboard: {
    what: 'Journeys by key presses alone with the focus in view; axe on dialogs and guides at 100, 200 and 400 % zoom',
    ...checks('checks/keyboard/', 'zoom.check'),
    load: 'busy',
  },
  'service/first-view': {
    what: 'How soon a page of the service shows the cluster, with 30 and with 10,000 streams',
    ...checks('service/first-view.check'),
    load: 'alone',
  },
  'service/load': {
    what: 'The requests of the service for 1, 10 and 50 pages',
    ...checks('service/load.check', '--grep-invert=short of CPU'),
    load: 'busy',
  },
  'service/starved': {
    what: 'With an eighth of a core and 10,000 streams, the service reports no false problem and catches up',
    ...checks('service/load.check', '--grep=short of CPU'),
    load: 'alone',
  },
  'service/memory': {
    what: 'The memory of the service over 20 minutes',
    ...checks('service/memory.check'),
    load: 'alone',
  },
  'service/failures': {
    what: 'A burst of 100,000 failed messages: all are counted, listed within a second and kept across a kill (needs Linux)',
    ...checks('service/failures.check'),
    load: 'alone',
  },
  alertmanager: {
    what: 'An alert fires and ends in a real Alertmanager: with clocks 5 s apart, its restart, and an upgrade of ours',
    ...checks('alertmanager.check', '--workers=5'),
    needs: ['newest server', 'browser', 'Alertmanager'],
  },
  prometheus: {
    what: "A real Prometheus runs the alert rules and the dashboard's queries; two instances give one notification",
    ...checks('prometheus.check'),
    needs: ['newest server', 'browser', 'Alertmanager', 'Prometheus'],
  },
  'deploy/chart': {
    what: 'The Helm chart: lint, its schema, and installing and upgrading on a real API server',
    ...checks('deploy/chart'),
    needs: ['Kubernetes'],
  },
  'deploy/image': {
    what: 'The image, built and run with the settings of Compose and of the chart, also without quorum (needs root)',
    ...checks('deploy/image'),
    needs: ['newest server', 'browser', 'container tools'],
    load: 'busy',
  },
  'single-sign-on': {
    what: 'Sign-in, a changed group, withdrawal and sign-out at a real provider, directly and through oauth2-proxy',
    ...checks('single-sign-on.check', '--workers=3'),
    needs: ['browser', 'oauth2-proxy'],
  },
  keycloak: {
    what: 'A real Keycloak, set up as the manual says: a changed group, logout, sign-out, two browsers, a new secret',
    ...checks('checks/keycloak/'),
    needs: ['browser', 'Keycloak'],
  },
  'service/tenants': {
    what: "Large fetches, series and key lists within 512 MiB, and another tenant's reads meanwhile (needs root)",
    ...checks('service/tenants.check'),
    load: 'alone',
  },
  'wall/failures': {
    what: 'What a wall says while servers, the service and the network fail',
    ...checks('wall-failures.check'),
  },
  'wall/memory': {
    what: 'The memory of a wall over 10,000 polls',
    ...checks('wall-soak.check'),
    load: 'busy',
  },
  'permissions/nats': {
    what: 'What each NATS user may publish and subscribe to, on the newest line and on 2.10',
    ...onServers('real', 'src/testing/nats-permissions.real.test.ts'),
    needs: ['newest server and 2.10'],
  },
  'permissions/service': {
    what: 'Every operation of the service for each role and scope, in the cluster and in one account',
    ...checks('permissions-service.check'),
    needs: ['newest server and 2.10', 'browser'],
    load: 'busy',
  },
  markup: {
    what: 'Markup of ten kinds is shown literally in 150 fields of a frame, the console and a wall',
    ...checks('markup.check'),
    load: 'busy',
  },
  embed: {
    what: 'Every case of a frame, with a host of the same site, of another site, and with a sandbox',
    ...checks('embed.check'),
    load: 'busy',
  },
  package: {
    what: 'Installing from the packed file and from a git URL, then every screen without a WebSocket listener',
    ...checks('package.check'),
    load: 'busy',
  },
  node: {
    what: '`npm test`, `npm start` and the packed service on Node 20.19, 22, 24 and 26, each in a fresh copy',
    ...checks('node-lines.check'),
    needs: ['newest server', 'browser', 'lines of Node'],
    load: 'suite',
  },
  'streaming/engine': {
    what: 'NATS Streaming and the move to JetStream, in Node',
    ...onServers('streaming'),
    needs: ['every server', 'streaming server'],
  },
  'streaming/pages': {
    what: 'NATS Streaming and the move to JetStream, in the browser',
    ...checks('checks/streaming-'),
    needs: ['every server', 'streaming server', 'browser'],
  },
  properties: {
    what: 'Every property on new random cases, ten times its stated number',
    ...units('--project=components', ...filesWithProperties()),
    env: { CONCLAVE_SEARCH: '1' },
  },
};
