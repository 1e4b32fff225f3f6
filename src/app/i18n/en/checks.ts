/** Guided checklists: decommissioning a server, and a rolling restart. */
export default {
  steps: 'Steps',
  unknown: 'Currently unknown: the cluster connection or the server is not responding.',
  waiting: 'Waiting for this to resolve.',
  state: {
    done: 'done',
    open: 'next',
    busy: 'in progress',
    blocked: 'blocked',
    locked: 'later',
    unknown: 'unknown',
  },
  step: {
    ready: 'No other problems',
    leaders: 'Move its leaders',
    copies: 'Move its replicas',
    meta: 'Step down as meta leader',
    stop: 'Stop the server',
    start: 'Start the server',
    remove: 'Remove it from the meta group',
    whole: 'All replicas in sync',
  },
  ready: {
    done: 'Apart from {{server}}, no peer is missing, no stream is unavailable and no replica change is in progress.',
  },
  whole: {
    done: 'All meta group peers are responding, and every stream has all its replicas in sync.',
  },
  health: {
    healthy_one: '{{count}} server reported healthy as of {{age}} ago.',
    healthy_other: '{{count}} servers reported healthy as of {{age}} ago.',
    unreported_one: '{{servers}} has not reported its health.',
    unreported_other: '{{servers}} have not reported their health.',
    none: 'No server has reported its health. Health checks require 2.11.6 or later on all servers, and a user that is permitted to request them.',
  },
  leaders: {
    done: 'This server has no leaders that another peer could take over.',
    streams_one: 'This server is the leader of {{count}} stream that another peer could take over.',
    streams_other: 'This server is the leader of {{count}} streams that other peers could take over.',
    meta: 'This server is the meta leader.',
    staying_one:
      '{{count}} leader stays until the server stops, because its stream is unhealthy or its account is not accessible. In lame duck mode, the server hands it over automatically.',
    staying_other:
      '{{count}} leaders stay until the server stops, because their streams are unhealthy or their accounts are not accessible. In lame duck mode, the server hands them over automatically.',
  },
  replicas: {
    done: 'This server holds no stream or consumer replicas.',
    remaining: 'Remaining',
    moving_one: '{{count}} stream is moving.',
    moving_other: '{{count}} streams are moving.',
    blocked_one: '{{count}} stream cannot be moved. Add a server, change the stream’s placement or delete the stream.',
    blocked_other: '{{count}} streams cannot be moved. Add a server, change their placement or delete them.',
    unknown:
      'The replicas on {{server}} are unknown: there may be streams or accounts whose placement no server reports. Start the server again, or remove it on the Meta group page, which lists what may be lost.',
    stoppedEarly:
      '{{server}} stopped responding before it was fully evacuated. To continue, restart it with the same data directory. If it will never return, remove it on the Meta group page.',
  },
  meta: {
    open: '{{server}} is the meta leader. When it steps down, the peers elect a new one.',
    done: 'Another server is the meta leader.',
  },
  stop: {
    open: 'Run this command on the host of {{server}}. In lame duck mode, the server hands over its leaders, drains its clients and exits, by default within two minutes. If a supervisor would restart it immediately, disable that first.',
    command: 'Command to run on the host of {{server}}',
    missedPoll: '{{server}} has not responded for {{age}}. It is considered stopped if it misses one more poll.',
    stopped: '{{server}} has not responded for {{age}} and is considered stopped.',
    shutdown: '{{server}} announced its shutdown {{age}} ago and is considered stopped.',
    lameduck:
      '{{server}} entered lame duck mode {{age}} ago, and its JetStream is shut down. The process exits once its clients have disconnected, by default within two minutes.',
    draining:
      '{{server}} entered lame duck mode {{age}} ago. It keeps responding and exits once its clients have disconnected, by default within two minutes. Do not stop another server until it is back.',
    offline:
      '{{server}} is still responding, but its peers report it as offline, which indicates lame duck mode. It exits once its clients have disconnected, by default within two minutes. Do not stop another server until it is back.',
    notResponding: '{{server}} is not responding.',
    unavailable_one:
      '{{count}} stream has its only replica on this server and will be unavailable while the server is down: {{streams}}.',
    unavailable_other:
      '{{count}} streams have their only replica on this server and will be unavailable while the server is down: {{streams}}.',
    noWrites_one: '{{count}} stream cannot accept writes without this server: {{streams}}.',
    noWrites_other: '{{count}} streams cannot accept writes without this server: {{streams}}.',
  },
  start: {
    open: 'Start {{server}} with the same server name, configuration and data directory. This step completes when the new process responds.',
    others: 'Other servers are also not responding or are in lame duck mode: {{servers}}. Bring them back first.',
  },
  remove: {
    open: '{{server}} is still a peer of the meta group. Peers responding: {{have}} of {{of}}; quorum: {{need}}.',
    done_one: 'The meta group has {{count}} peer.',
    done_other: 'The meta group has {{count}} peers.',
  },
  hindrance: {
    noMetaLeader: 'The meta group has no leader.',
    noSpareVote: 'The meta group has no fault tolerance left. Peers responding: {{have}} of {{of}}; quorum: {{need}}.',
    silent_one: '{{servers}} is not responding or is not in contact with the meta leader.',
    silent_other: '{{servers}} are not responding or are not in contact with the meta leader.',
    leaving_one: '{{servers}} is in lame duck mode and keeps responding until it exits. Wait until it is back.',
    leaving_other: '{{servers}} are in lame duck mode and keep responding until they exit. Wait until they are back.',
    unhealthy_one: '{{servers}} reports that it is unhealthy: {{reason}}',
    unhealthy_other: '{{servers}} report that they are unhealthy. First error: {{reason}}',
    ghosts_one:
      'The meta group has {{count}} peer that has not responded since Conclave connected and may hold data. Start it again. Remove it only if it will never return.',
    ghosts_other:
      'The meta group has {{count}} peers that have not responded since Conclave connected and may hold data. Start them again. Remove them only if they will never return.',
    stopped_one: '{{count}} stream has lost quorum or all its replicas: {{streams}}.',
    stopped_other: '{{count}} streams have lost quorum or all their replicas: {{streams}}.',
    notWhole_one: '{{count}} stream has no leader, or has a replica that is missing or not in sync: {{streams}}.',
    notWhole_other: '{{count}} streams have no leader, or have a replica that is missing or not in sync: {{streams}}.',
    changing_one: '{{count}} stream has a replica change in progress: {{streams}}.',
    changing_other: '{{count}} streams have a replica change in progress: {{streams}}.',
    unread_one: 'The state of {{count}} stream is unknown: {{streams}}.',
    unread_other: 'The state of {{count}} streams is unknown: {{streams}}.',
  },
  decommission: {
    link: 'Decommission…',
    title: 'Decommission {{server}}',
    lead: 'Each step unlocks when the cluster shows that the previous one is done. Progress is read from the cluster, so anyone who opens this URL sees the same state.',
    back: 'Open server {{server}}',
    unknownBody:
      'No server with this name is responding or listed in the meta group: it has been removed or never existed. Do not restart it with the same name and data directory. To reuse the machine, give it a new server name and an empty data directory.',
    ended: '{{server}} is decommissioned',
    endedBody:
      'Do not restart it with the same name and data directory: with JetStream enabled, it rejoins the meta group about five minutes after the removal, and its replicas are erased. To reuse the machine, give it a new server name and an empty data directory.',
  },
  restart: {
    link: 'Rolling restart…',
    title: 'Rolling restart',
    lead: 'Restart one server at a time, and continue only when all replicas are back in sync.',
    since:
      'Servers that started after {{time}} (by their own clocks) count as restarted. This time is stored in the URL, so anyone who opens it can continue.',
    begin: 'Begin',
    beginBody:
      'You stop and start the servers on their hosts; Conclave tracks the progress and sends no restart requests. Once you begin, a server counts as restarted when it has a new start time.',
    notReady: 'Resolve the problems above first.',
    again: 'Start over',
    overall: 'Check before and after the restart',
    current: 'Current server: {{server}}',
    servers: 'Restart order',
    state: {
      restarted: 'restarted',
      current: 'current',
      down: 'not responding',
      waiting: 'queued',
    },
    ended: 'All servers have been restarted',
    endedBody: 'Leaders do not move back automatically. Balance them if one server has more than its share.',
  },
} as const;
