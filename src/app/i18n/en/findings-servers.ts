/** The texts of findings: see `describeFinding`. Each line of `steps` is a step. */
export default {
  serverSilent: {
    title: '{{subject}} is not responding',
    evidence: 'No shutdown was announced.',
    risk: 'Its replicas are out of service, and its clients have to reconnect.',
    steps: 'Check the process and its log.\nRestart it with the same server name and data directory.',
    avoid: 'Do not remove it from the cluster or wipe its disk.',
  },
  serverAbsent: {
    title: '{{subject}} is not responding',
    evidence: 'It is a peer of the meta group, and has not responded since Conclave connected.',
    risk: 'Its replicas are out of service. Streams that exist only there may be missing from the lists.',
    steps:
      'Check the process and its log.\nStart it with the same server name and data directory.\nIf it is gone for good, remove it on the Decommission page.',
    avoid: 'Do not remove it while its disk may still hold the only replica of a stream.',
  },
  serverStopped: {
    title: '{{subject}} is stopped',
    evidence: 'It announced its shutdown.',
    risk: 'Its replicas are out of service.',
    steps: 'Start it with the same server name and data directory.',
    avoid: 'Do not stop another server until this one is back.',
  },
  serverUnheard: {
    title: '{{subject}} is not responding',
    evidence: 'It is still running and connected to meta leader {{leader}}.',
    risk: 'Conclave cannot see its streams, and some clients may not reach them.',
    steps: 'Check the routes to this server.',
    avoid: 'Do not restart or remove it.',
  },
  serverLeaving: {
    title: '{{subject}} is in lame duck mode',
    evidence: 'It responds until it exits.',
    risk: 'Its replicas are about to go out of service.',
    steps: 'Wait until it has exited, then start it again.',
    avoid: 'Do not stop another server until this one is back.',
  },
  serverUnhealthy: {
    title: '{{subject}} is failing its health check',
    evidence: 'Errors: {{errors}}. The first: {{reason}}',
    risk: 'Its replicas may not store new messages.',
    steps: 'Check its log and disk.\nIf the problem persists, restart it while everything else is healthy.',
    avoid: 'Do not move leaders to it.',
  },
  storageFull: {
    title: '{{subject}} is almost out of storage',
    evidence: '{{used}} of {{limit}} used.',
    risk: 'At its limit, the streams on it reject messages.',
    steps: 'Raise its storage limit, move replicas off it, or purge streams.',
    avoid: 'Do not add streams or replicas to it.',
  },
  outOfStorage: {
    title: '{{subject}} is out of disk space',
    evidence: 'The server has disabled JetStream.',
    risk: 'Its replicas are out of service. JetStream does not recover automatically.',
    steps: 'Free up disk space, then restart the server.',
    avoid: 'Do not delete files in its data directory.',
  },
} as const;
