/** The layers of docs/internals/architecture.md. Each layer lists all it may import; what is not listed is an error. */
const root = '^src';

/** What the engine hands to the commands. Both engines may name this type; only the full one loads the commands. */
const commandDeps = `${root}/commands/deps\\.ts$`;

/** What the commands hand back. The engine may name this type, but only the full one may load the file. */
const commandsEntry = `${root}/commands/create-commands\\.ts$`;

const layers = {
  lib: [],
  sdk: [],
  domain: ['lib'],
  text: ['domain', 'lib'],
  contract: ['domain', 'lib'],
  wire: ['domain', 'lib'],
  transport: ['domain', 'lib'],
  collect: ['wire', 'transport', 'domain', 'lib'],
  commands: ['collect', 'wire', 'transport', 'contract', 'domain', 'lib'],
  engine: ['collect', 'wire', 'transport', 'contract', 'domain', 'lib'],
  service: ['engine', 'commands', 'transport', 'contract', 'text', 'domain', 'lib'],
  state: ['contract', 'text', 'domain', 'lib'],
  ui: ['lib'],
  widgets: ['ui', 'text', 'domain', 'lib'],
  pages: ['state', 'widgets', 'ui', 'contract', 'text', 'domain', 'lib'],
  flows: ['state', 'widgets', 'ui', 'contract', 'text', 'domain', 'lib'],
  app: ['pages', 'flows', 'state', 'widgets', 'ui', 'contract', 'text', 'domain', 'lib'],
};

const layerRules = Object.entries(layers).map(([layer, allowed]) => ({
  name: `layer-${layer}`,
  severity: 'error',
  from: {
    path: `${root}/${layer}/`,
    pathNot: ['\\.test\\.tsx?$', `${root}/engine/full\\.ts$`],
  },
  to: {
    path: `${root}/`,
    pathNot: [layer, ...allowed].map((name) => `${root}/${name}/`).concat(exceptions(layer)),
  },
}));

/** Files that a layer may import beyond whole layers. */
function exceptions(layer) {
  // An entry names the worker that it starts. Rules below say which one.
  if (layer === 'app') return [`${root}/engine/(protocol|read|full)\\.ts$`, `${root}/sdk/protocol\\.ts$`];
  if (layer === 'state') return [`${root}/engine/(protocol|codec)\\.ts$`];
  if (layer === 'pages' || layer === 'flows') return [`${root}/engine/protocol\\.ts$`];
  if (layer === 'ui') return [`${root}/text/(locale|translator)\\.ts$`];
  if (layer === 'engine') return [commandDeps, commandsEntry];
  return [];
}

/** The folders of the domain, from the bottom up. Each may import only the ones before it, so there can be no circle. */
const domainFolders = [
  'base',
  'replies',
  ...within('session', 'installation access'),
  ...within('cluster', 'facts raft model inventory assembly'),
  ...within('cluster', 'known-clusters losses verification balance'),
  ...within('cluster', 'meta placement topology lag raft-log failure-impact incidents trends diagnosis'),
  ...within('config', 'schema stream consumer removal form'),
  'copying',
  ...within('actions', 'commands preconditions arrival audit evacuation steps bulk leaders spread'),
  ...within('actions', 'rules maintenance expected'),
  ...within('messages', 'bodies protobuf reading'),
  'publishing',
  'live-subjects',
  'buckets',
  'backups',
  'account',
  ...within('streaming', 'system move'),
  'failures',
  'handovers',
  'runs',
].map((folder) => `${root}/domain/${folder}/`);

function within(group, folders) {
  return folders.split(' ').map((folder) => `${group}/${folder}`);
}

const domainRules = [
  ...domainFolders.map((folder, index) => ({
    name: 'domain-folders-in-order',
    severity: 'error',
    from: { path: folder, pathNot: '\\.test\\.ts$' },
    to: { path: `${root}/domain/`, pathNot: domainFolders.slice(0, index + 1) },
  })),
  {
    name: 'domain-folder-not-listed',
    severity: 'error',
    from: { path: '^src/domain/', pathNot: domainFolders },
    to: {},
  },
];

/** Packages that one layer alone may import. */
const owners = {
  'nats\\.ws': 'transport',
  'ws/': 'service',
  birpc: 'service',
  'openid-client': 'service',
  'https-proxy-agent': 'service',
  '@tanstack/react-query': '(state|app)',
  zustand: '(state|ui|widgets)',
  i18next: '(text|ui|app)',
};

const outsideFullEngine = {
  path: `${root}/`,
  pathNot: `${root}/(commands/|wire/ops/|service/|engine/full\\.ts$)|\\.(test|cli|repairs|findings|plans|twins)\\.`,
};

module.exports = {
  forbidden: [
    ...layerRules,
    ...domainRules,
    { name: 'no-unresolved', severity: 'error', from: {}, to: { couldNotResolve: true } },
    {
      name: 'no-cycles',
      severity: 'error',
      from: {},
      to: { circular: true, viaOnly: { dependencyTypesNot: ['type-only'] } },
    },
    {
      name: 'page-imports-page',
      severity: 'error',
      from: { path: `${root}/pages/([^/]+)/` },
      to: { path: `${root}/pages/`, pathNot: `${root}/pages/$1/` },
    },
    {
      name: 'pure-layers-know-no-react',
      severity: 'error',
      from: {
        path: `${root}/(lib|domain|text|contract|wire|transport|collect|commands|engine|service)/`,
        pathNot: ['\\.test\\.'],
      },
      to: { path: '^node_modules/(react|react-dom|@tanstack|zustand|recharts)' },
    },
    {
      name: 'source-imports-no-browser-tests',
      severity: 'error',
      from: { path: `${root}/` },
      to: { path: '^e2e/' },
    },
    {
      name: 'sdk-has-no-dependencies',
      severity: 'error',
      from: { path: `${root}/sdk/`, pathNot: '\\.test\\.' },
      to: { path: '^node_modules/' },
    },
    {
      name: 'node-only-in-the-service',
      severity: 'error',
      from: { path: `${root}/`, pathNot: `${root}/(service|testing|wire/fixtures)/|\\.(test|cli|bench)\\.` },
      to: { dependencyTypes: ['core'] },
    },
    {
      name: 'commands-only-in-the-full-engine',
      severity: 'error',
      from: outsideFullEngine,
      to: { path: `${root}/(commands|wire/ops)/`, pathNot: [commandDeps, commandsEntry] },
    },
    {
      name: 'commands-only-in-the-full-engine',
      severity: 'error',
      from: outsideFullEngine,
      to: { path: commandsEntry, dependencyTypesNot: ['type-only'] },
    },
    {
      name: 'flows-only-through-their-entry',
      severity: 'error',
      from: { path: `${root}/`, pathNot: `${root}/(flows/|app/entries/flows\\.tsx$)` },
      to: { path: `${root}/flows/` },
    },
    {
      name: 'writing-only-in-console-and-frame',
      severity: 'error',
      from: { path: `${root}/`, pathNot: `${root}/app/entries/(console|embed)\\.tsx$|\\.test\\.` },
      to: { path: `${root}/app/entries/flows\\.tsx$` },
    },
    {
      name: 'frame-loads-writing-lazily',
      severity: 'error',
      from: { path: `${root}/app/entries/embed\\.tsx$` },
      to: { path: `${root}/app/entries/flows\\.tsx$`, dynamic: false },
    },
    {
      name: 'workers-only-by-their-documents',
      severity: 'error',
      from: { path: `${root}/app/`, pathNot: `${root}/app/entries/(wall|embed)\\.tsx$` },
      to: { path: `${root}/engine/read\\.ts$` },
    },
    {
      name: 'full-engine-only-with-the-flows',
      severity: 'error',
      from: { path: `${root}/`, pathNot: `${root}/app/entries/flows\\.tsx$|\\.test\\.` },
      to: { path: `${root}/engine/full\\.ts$` },
    },
    {
      name: 'testing-only-in-tests',
      severity: 'error',
      from: { path: `${root}/`, pathNot: `${root}/testing/|\\.test\\.tsx?$` },
      to: { path: `${root}/testing/` },
    },
    ...Object.entries(owners).map(([name, layer]) => ({
      name: `owner-of-${name.replace('\\', '')}`,
      severity: 'error',
      from: { path: `${root}/`, pathNot: `${root}/${layer}/|${root}/testing/|\\.test\\.` },
      to: { path: `^node_modules/${name}` },
    })),
  ],
  options: {
    tsConfig: { fileName: 'tsconfig.json' },
    tsPreCompilationDeps: true,
    doNotFollow: { path: 'node_modules' },
    enhancedResolveOptions: {
      exportsFields: ['exports'],
      conditionNames: ['import', 'browser', 'default', 'types'],
    },
  },
};
