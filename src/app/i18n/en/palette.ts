/** The palette and the saved views. */
export default {
  title: 'Jump to anything',
  placeholder: 'A name, or an action such as “purge orders”',
  none: 'No results',
  reading: 'Still reading streams and consumers. More results may follow.',
  more_one: '{{count}} more result. Keep typing to narrow the list.',
  more_other: '{{count}} more results. Keep typing to narrow the list.',
  kind: {
    screen: 'page',
    view: 'saved view',
    action: 'action',
    server: 'server',
    account: 'account',
    stream: 'stream',
    consumer: 'consumer',
    keyValue: 'KV bucket',
    objects: 'object store',
  },
  /** `words`: what else people call it. */
  task: {
    balance: { name: 'Balance leaders', words: 'rebalance spread skew' },
    zones: { name: 'Zones', words: 'racks tags' },
    removeServer: { name: 'Remove a server', words: 'evict eviction decommission' },
    advice: { name: 'Advice', words: 'recommendations' },
    incidents: { name: 'Incidents and audit log', words: 'outages history changes' },
  },
  words: { removePeer: 'evict eviction', maintenance: 'drain restart upgrade' },
  views: {
    title: 'Saved views',
    name: 'Name for this page',
    hint: 'A view keeps this page with its filter and sort order, in this browser.',
    save: 'Save view',
    replace: 'Replace view',
    delete: 'Delete the view {{name}}',
    needsName: 'Enter a name.',
    full: 'You can save up to {{limit}} views. Delete one first.',
  },
} as const;
