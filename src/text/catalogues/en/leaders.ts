/** Moving leaders off a server, and balancing them across servers. */
export default {
  away: 'Move leaders…',
  balance: 'Balance leaders…',
  awayTitle: 'Move leaders off {{server}}',
  balanceTitle: 'Balance leaders',
  awayLead:
    'Moves leaders to other peers, several at a time: streams first, starting with the busiest, then consumers. Stops at the first problem. Replicas do not move.',
  balanceLead:
    'Moves leaders to less loaded peers, several at a time. Stream leaders are balanced by write rate, consumer leaders by count. Stops at the first problem. Replicas do not move.',
  start_zero: 'Move leaders',
  start_one: 'Move {{count}} leader',
  start_other: 'Move {{count}} leaders',
  stop: 'Stop after this step',
  nothing: 'Nothing to move: no other peer can take over, or moving would not improve the balance.',
  tooOld: 'Leaders cannot be balanced: servers before 2.11 do not support choosing the new leader.',
  staying_one:
    '{{count}} stream leader cannot be moved: the stream has a single replica or is unhealthy, or its account is not accessible.',
  staying_other:
    '{{count}} stream leaders cannot be moved: the streams have a single replica or are unhealthy, or their accounts are not accessible.',
  stayingConsumers_one:
    '{{count}} consumer leader cannot be moved: the consumer has a single replica or is unhealthy, or its account is not accessible.',
  stayingConsumers_other:
    '{{count}} consumer leaders cannot be moved: the consumers have a single replica or are unhealthy, or their accounts are not accessible.',
  unread_one: 'The consumers of {{count}} stream have not been loaded yet, so their leaders are not listed.',
  unread_other: 'The consumers of {{count}} streams have not been loaded yet, so their leaders are not listed.',
  consumer: 'consumer {{name}}',
  meta: 'This server is also the meta leader. It steps down from that role last, and the peers elect a new one.',
  metaGroup: 'Meta group',
  toAnyPeer: '{{from}} → elected by the peers',
  loads: 'Stream leaders · consumer leaders · messages written per second',
  before: 'Now',
  after: 'After',
  running: 'in progress',
  rateLimited: 'waiting for the service’s rate limit',
  notSent: 'Conclave could not start this step. Nothing was sent.',
  verified: 'done: {{leader}} is the leader',
  skipped: 'nothing left to do',
  notResponding: 'stopped: {{server}} is not responding',
  cancelled: 'stopped',
  done_zero: 'Done: all leaders had already moved.',
  done_one: 'Done: {{count}} of {{of}} leaders moved.',
  done_other: 'Done: {{count}} of {{of}} leaders moved.',
  stopped_zero: 'Stopped before any leader was moved.',
  stopped_one: 'Stopped: {{count}} of {{of}} leaders moved.',
  stopped_other: 'Stopped: {{count}} of {{of}} leaders moved.',
} as const;
