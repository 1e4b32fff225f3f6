import type { FindingCode } from '#domain/cluster/diagnosis/codes.ts';

/** Every section that the product links to, as a page of `docs` and the anchor of a heading. */
export const manualSections = {
  contents: 'index',
  overview: 'use/overview',
  diagram: 'use/overview#the-diagram',
  activity: 'use/activity',
  clients: 'use/clients-and-accounts#clients',
  accounts: 'use/clients-and-accounts#accounts',
  report: 'use/report',
  plans: 'use/runs#plans',
  runs: 'use/runs#runs',
  removals: 'reference/removals#what-each-change-removes',
  positions: 'reference/removals#positions-of-consumers',
  streams: 'use/streams',
  settings: 'use/streams#create-or-edit',
  fetch: 'use/streams#fetch-from-a-consumer',
  manyStreams: 'use/streams#many-streams',
  keys: 'use/buckets#keys',
  objects: 'use/buckets#objects',
  restore: 'use/backups#restore-a-stream',
  convert: 'use/convert',
  messages: 'use/messages',
  publish: 'use/messages#publish',
  liveSubjects: 'use/live-subjects',
  failed: 'use/failed-messages',
  repairs: 'use/repairs',
  rebuild: 'use/repairs#rebuild-a-streams-replicas',
  rescue: 'use/repairs#a-meta-quorum-that-is-permanently-lost',
  verify: 'use/verify-replicas',
  expected: 'use/expected-assets',
  maintenance: 'use/maintenance',
  failureImpact: 'use/maintenance#failure-impact',
  replace: 'use/replace',
  newServer: 'use/replace#a-new-server',
  moves: 'use/moving-replicas',
  temporarySettings: 'use/moving-replicas#temporary-settings',
  sites: 'use/sites',
  failover: 'use/failover',
  walls: 'use/wall',
  streaming: 'use/nats-streaming',
  access: 'operate/access-levels',
  deploy: 'operate/deploy',
  singleSignOn: 'operate/single-sign-on',
  webhook: 'operate/webhook',
  metrics: 'operate/metrics',
  troubleshooting: 'operate/troubleshooting',
  config: 'reference/config',
  roles: 'reference/roles',
} as const;

export type ManualSection = keyof typeof manualSections | { readonly finding: FindingCode };

/** Relative to the manual's folder. */
export function manualPath(section: ManualSection): string {
  const place = typeof section === 'string' ? manualSections[section] : `reference/findings#${section.finding}`;
  return place.replace(/#|$/, '.html$&');
}

/** A part of a page, from one heading to the next. */
export interface ManualEntry {
  /** Its {@link manualPath}. */
  readonly id: string;
  readonly heading: string;
  /** The title of its page. */
  readonly page: string;
  readonly text: string;
}

const fillers = new Set(['a', 'an', 'the', 'to', 'of', 'how', 'do', 'i', 'my', 'is']);

/** The build writes the search index, and the palette must read it with the same options. */
export const manualIndex = {
  file: 'search.json',
  options: {
    fields: ['heading', 'page', 'text'],
    storeFields: ['heading', 'page'],
    processTerm: (term: string): string | null => (fillers.has(term.toLowerCase()) ? null : term.toLowerCase()),
    searchOptions: { combineWith: 'AND' as const, prefix: true, boost: { heading: 6, page: 3 } },
  },
};
