// @ts-check
/**
 * The source that each part of `verify` guards: a change to it makes the part due. A part also guards its own tests and
 * the test code that they import, which is not listed here. Every change runs CI's tests, so a part names only the
 * source whose faults it is the one to find.
 *
 * An entry matches every path that begins with it. One that ends in `/*` matches only the files directly in its folder.
 */

/** @param {string} folder @param {string} names separated by white space @returns {string[]} */
const within = (folder, names) => names.split(/\s+/).map((name) => `${folder}/${name}`);

const diagnosis = 'src/domain/cluster/diagnosis';
const peerChanges = ['src/commands/peer-change/', ...within('src/domain/actions', 'arrival/ preconditions/')];
const contents = 'account/ backups/ buckets/ live-subjects/ messages/ publishing/';
const exampleOf = (/** @type {string} */ name) => `docs/operate/examples/${name}`;

/** @type {Readonly<Record<string, readonly string[]>>} */
export const guards = {
  // It takes two minutes, so it runs after any change to what the browser shows.
  screens: [...within('src', 'app/ flows/ pages/ state/ text/ ui/ widgets/ service/walls/'), 'public/'],
  browser: [
    ...within('src/flows', 'account/ backups/ buckets/ fetch/ messages/ publishing/'),
    ...within('src/state', 'account/ buckets/ messages/ sign-in/ stored/'),
    ...within('src/engine', 'sign-in/ storage/ modules/schemas/'),
    ...within('src/widgets', 'messages/ credentials/'),
    ...within('src/app', 'demo/ i18n/'),
    ...within('src/pages', 'buckets/ connect/'),
    'scripts/start.mjs',
    'scripts/demo/',
  ],
  'modes/page': [],
  'modes/service': ['src/engine/serving/', 'src/service/http/page-', 'src/state/engine/service-', 'src/app/service/'],
  'matrix/faults': ['src/commands/*', ...within('src/domain/actions', 'commands/ rules/')],
  'matrix/servers': [
    ...peerChanges,
    ...within('src/commands', contents),
    ...within('src/domain', contents),
    ...within('src/commands', 'preflight asset-preflight plan-facts stored-messages run.'),
    ...within('src/domain', 'replies/ config/removal/'),
    ...within('src/wire', '* ops/'),
    ...within('src/service', 'nats/ monitoring/'),
    'src/transport/',
  ],
  'matrix/page': [
    'src/ui/',
    'src/widgets/',
    'src/pages/',
    'src/text/',
    ...within('src/app', '* shell/ runs/ warm-up/'),
  ],
  'matrix/service': ['src/app/clusters/', 'src/state/service/', 'src/flows/bulk/', 'src/service/clusters/'],
  'levels/ways-in': ['src/domain/session/', 'src/flows/access/', 'src/pages/access/', 'src/engine/session/'],
  'levels/truth': [
    ...within('src/collect', 'access/ api/'),
    ...within('src/engine', 'tenant/ monitoring/'),
    'src/domain/cluster/assembly/listed/',
  ],
  'levels/footprint': ['src/engine/modules/echo/', 'src/collect/rounds/'],
  'levels/recipes': ['src/domain/session/access/recipes', 'src/domain/session/access/snippet', exampleOf('accounts.')],
  'slow-links': [...within('src/collect', '* intake/ polls/ rounds/'), 'src/domain/cluster/facts/', 'src/transport/'],
  'lost-disks': [
    ...within('src/domain/cluster', 'losses/ inventory/ known-clusters/ diagnosis/expected/'),
    ...['src/domain/actions/expected/', 'src/engine/modules/expected/', 'src/flows/expected/', 'src/pages/expected/'],
  ],
  'other-browsers': [
    'src/engine/*',
    'src/state/engine/',
    'src/app/entries/',
    'public/',
    'index.html',
    'vite.config.ts',
  ],
  truth: [...within('src/domain/cluster', 'assembly/* meta/ model/presence'), 'src/state/cluster/'],
  emergency: [...within('src/commands', 'audit rescue'), 'src/domain/actions/audit/', 'src/engine/modules/audit/'],
  calm: within('src/domain/cluster', 'lag/ raft/'),
  findings: [
    ...within(diagnosis, '* accounts/ conclave/ meta/ replicas/ servers/ work/'),
    'src/domain/cluster/losses/',
    'docs/reference/findings.md',
  ],
  'workloads/generated': [`${diagnosis}/work/`, 'src/domain/cluster/balance/', 'src/engine/modules/balances/'],
  'workloads/known': [`${diagnosis}/work/`, 'src/domain/cluster/balance/'],
  'workloads/busy': ['src/domain/cluster/balance/', 'src/domain/cluster/losses/'],
  'workloads/sites': [
    'src/domain/cluster/balance/copies/',
    'src/domain/cluster/model/upstream',
    `${diagnosis}/work/upstream`,
  ],
  plans: [
    ...peerChanges,
    ...within('src', 'domain/actions/rules/ domain/config/removal/ commands/handovers/ domain/handovers/'),
  ],
  quiet: ['src/engine/modules/diagnosis/', ...within('src/domain/cluster', 'balance/ incidents/ lag/')],
  demo: ['scripts/start.mjs', 'scripts/demo/', 'scripts/serve/demo-', 'src/app/demo/', 'src/state/demo/'],
  repairs: ['src/text/findings/', 'src/domain/actions/commands/rebuild'],
  replicas: ['commands', 'domain/cluster', 'engine/modules', 'flows'].map((layer) => `src/${layer}/verification/`),
  resend: within('src', 'commands/failures/ domain/failures/ engine/modules/failures/'),
  handovers: within('src', 'commands/handovers/ domain/handovers/ service/handovers/'),
  fleet: ['src/collect/polls/', 'src/domain/cluster/model/', 'src/state/cluster/'],
  maintenance: ['src/domain/actions/maintenance/', 'src/flows/maintenance/', 'src/engine/modules/maintenance/'],
  replacement: ['src/flows/replacement/', 'src/domain/actions/maintenance/', 'src/domain/actions/rules/server-'],
  spread: [
    'src/flows/spread/',
    ...within('src/domain/actions', 'steps/ bulk/ leaders/ spread/'),
    'src/domain/runs/',
    ...within('src/engine/modules', 'runs/ steps/'),
  ],
  'automation/gate': [
    ...within('src/service', 'api/ maintenance/ guard/'),
    exampleOf('rolling-'),
    exampleOf('statefulset-'),
  ],
  'automation/churn': [
    ...within('src/domain/cluster/assembly', 'coming-and-going forget name-only-row'),
    ...within('src/domain/cluster', 'facts/listing raft/same-poll'),
  ],
  stops: [
    ...within(
      'src/domain/actions',
      'maintenance/stop- maintenance/route- maintenance/write-marks preconditions/successor',
    ),
    ...within('src/domain/cluster', 'model/usable-votes diagnosis/assess diagnosis/bearing topology/stalled-routes'),
    ...['src/engine/modules/assessment/', 'src/engine/modules/maintenance/', 'src/service/maintenance/'],
    ...['src/collect/rounds/coalescer', 'src/engine/serving/watch-board'],
  ],
  'automation/slow-link': within('src/service', 'check/ maintenance/'),
  'automation/check': ['src/service/check/'],
  'live-subjects/flood': [
    ...within('src', 'commands/live-subjects/watch- domain/live-subjects/watch flows/live-subjects/watch'),
    ...within('src', 'state/live-subjects/ transport/account-listen'),
  ],
  'live-subjects/trace': [
    ...within('src', 'commands/live-subjects/ domain/live-subjects/trace flows/live-subjects/trace-'),
    'src/wire/ops/trace-report',
  ],
  'questions/steps': [
    ...within('src/domain/cluster', 'failure-impact/ placement/ raft-log/ topology/ trends/'),
    ...['src/engine/modules/', 'src/text/report/', 'src/pages/report/', 'src/pages/streams/subject-route/'],
  ],
  'questions/fortnight': [
    'src/service/state/',
    'src/engine/serving/',
    'src/domain/cluster/trends/',
    ...within('src/engine/modules', 'history/ activity/ trends/'),
  ],
  'questions/audit': ['src/service/report/', 'src/text/report/', `${diagnosis}/report/`],
  evacuation: ['src/commands/evacuation', 'src/domain/actions/evacuation/', 'src/domain/cluster/placement/'],
  rules: within('src/domain/config', 'consumer/ schema/ stream/'),
  exports: [
    'src/domain/config/consumer/nats-',
    'src/domain/config/stream/nats-',
    'src/domain/backups/',
    'src/domain/base/shell',
  ],
  parity: ['src/domain/replies/', 'src/domain/base/', 'src/lib/', 'src/text/format'],
  jobs: ['src/flows/', 'src/domain/config/form/', ...within('src/state', '* actions/')],
  keyboard: within('src/ui', 'dialog keep-focus keys menu offer-focus place popover use-shared-focus data-table/'),
  'service/first-view': ['src/app/service/', 'src/service/*', ...within('src/ui', 'lazy-component data-table/')],
  'service/load': ['src/service/cluster-session', 'src/service/served-cluster'],
  'service/starved': ['src/service/cluster-session', 'src/service/served-cluster'],
  'service/memory': ['src/service/memory', 'src/service/clusters/run-cluster', 'src/domain/cluster/assembly/streams.'],
  'service/failures': ['src/domain/failures/', 'src/engine/modules/failures/', 'src/service/state/failure'],
  alertmanager: ['src/service/webhook/'],
  prometheus: ['src/service/metrics/', 'deploy/prometheus/'],
  'deploy/chart': ['deploy/helm/'],
  'deploy/image': ['deploy/Dockerfile', 'deploy/compose.yaml', 'deploy/helm/', 'src/service/log/'],
  'single-sign-on': [...within('src/service', 'access/ oidc/'), exampleOf('oauth2-proxy.cfg')],
  keycloak: ['src/service/oidc/'],
  'service/tenants': within('src/service', 'files/ frames/ guard/turns'),
  'wall/failures': [...within('src', 'app/wall pages/wall/ flows/walls/ service/walls/'), 'wall.html', 'public/wall-'],
  'wall/memory': ['src/pages/wall/', 'src/widgets/wall/'],
  'permissions/nats': ['src/domain/session/access/', 'examples/embed/permissions.mjs'],
  'permissions/service': ['src/contract/', ...within('src/service', 'access/ http/'), 'docs/reference/roles.md'],
  markup: ['src/text/literal', 'src/text/translator', 'src/ui/message'],
  embed: ['src/sdk/', 'src/app/frame/', 'examples/embed/', 'embed.html'],
  package: ['package.json', 'vite.service.config.ts', 'scripts/prepare.mjs'],
  node: ['package.json', 'scripts/setup/run.mjs', 'scripts/setup/node-version.mjs'],
  'streaming/engine': ['collect', 'commands', 'domain', 'wire'].map((layer) => `src/${layer}/streaming/`),
  'streaming/pages': ['src/pages/streaming/', 'src/flows/streaming-move/', 'src/engine/modules/streaming'],
  properties: [
    'src/lib/',
    ...within('src/engine', 'tenant/ modules/activity/'),
    ...within('src/domain', 'base/ messages/bodies/ messages/protobuf/ config/schema/'),
  ],
};

/**
 * @param {string} entry
 * @param {string} file relative to the checkout
 */
export function covers(entry, file) {
  if (!entry.endsWith('/*')) return file.startsWith(entry);
  const folder = entry.slice(0, -1);
  return file.startsWith(folder) && !file.includes('/', folder.length);
}
