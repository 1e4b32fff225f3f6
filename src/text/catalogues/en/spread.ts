/** Spreading replicas evenly over the servers. */
export default {
  open: 'Spread replicas…',
  title: 'Spread replicas',
  lead_one: 'Moves {{count}} replica and copies {{bytes}}.',
  lead_other: 'Moves {{count}} replicas and copies {{bytes}}.',
  even: 'The replicas are evenly spread.',
  none: 'No safe move would spread the replicas more evenly.',
  loads: 'Stream replicas and their size',
  how: 'One replica moves at a time, with its consumers, and is compared with the stream before the next. The meta leader chooses each new server, so the result may differ.',
  uneven:
    'Some servers keep more than others: tags, zones or limits rule out the emptier ones, or the meta leader would not choose them.',
  more: 'One run moves no more replicas than these. Plan again afterwards to move the rest.',
  unfit_one: '{{count}} stream is left out, because its replicas are not in sync.',
  unfit_other: '{{count}} streams are left out, because their replicas are not in sync.',
  leaders: 'Leaders do not follow automatically. Balance them under Placement.',
  removed: 'Each old replica, once the new one is in sync.',
} as const;
