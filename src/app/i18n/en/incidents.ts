/** Incidents on the overview, and their guide. */
export default {
  several: {
    server_one: '{{count}} server',
    server_other: '{{count}} servers',
    meta_one: '{{count}} meta group',
    meta_other: '{{count}} meta groups',
    stream_one: '{{count}} stream',
    stream_other: '{{count}} streams',
    consumer_one: '{{count}} consumer',
    consumer_other: '{{count}} consumers',
    account_one: '{{count}} account',
    account_other: '{{count}} accounts',
    cluster_one: '{{count}} cluster',
    cluster_other: '{{count}} clusters',
  },
} as const;
