/** Choosing the target of a replica move. */
export default {
  target: 'Move to',
  anyServer: 'Let the meta leader choose',
  serverWithTag: 'A server tagged {{tag}} ({{servers}})',
  anyWithTag: 'A server tagged {{tag}}',
  spread: {
    open: 'Spread replicas…',
    title: 'Spread replicas',
    lead_one: 'Moves {{count}} replica and copies {{bytes}}.',
    lead_other: 'Moves {{count}} replicas and copies {{bytes}}.',
    even: 'The replicas are evenly spread.',
    none: 'No move would spread the replicas more evenly.',
    loads: 'Stream replicas and their size',
    how: 'One replica moves at a time, with its consumers, and is in sync before the next. The meta leader chooses each new server, so the result may differ.',
    elections_one: '{{count}} of them is a leader. Writes pause briefly for the election.',
    elections_other: '{{count}} of them are leaders. Writes pause briefly for each election.',
    uneven:
      'Some servers keep more than others: tags, zones or limits rule out the emptier ones, or the meta leader would not choose them.',
    more: 'This is the limit of one run. Plan again afterwards.',
    unfit_one: '{{count}} stream is left out: it is not in sync, or this server version could lose its only replica.',
    unfit_other:
      '{{count}} streams are left out: they are not in sync, or this server version could lose their only replica.',
    leaders: 'Leaders do not follow automatically. Balance them under Placement.',
  },
  tagged: 'The replica can only move to a server tagged {{tag}}. The stream’s placement settings do not change.',
  notByName:
    'You cannot choose the target: NATS selects it by tag, not by server name, and no tag distinguishes the eligible servers.',
  notByTag:
    'You cannot choose the target: servers before 2.11 accept a target tag only for streams without placement settings.',
} as const;
