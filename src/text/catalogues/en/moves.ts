/** Moving replicas: the choice of a target, and the risks of copying a stream. */
export default {
  target: 'Move to',
  anyServer: 'Let the meta leader choose',
  serverWithTag: 'A server tagged {{tag}} ({{servers}})',
  anyWithTag: 'A server tagged {{tag}}',
  risk: {
    refused: 'This change could lose messages',
    leftOut_one: '{{count}} stream is left out, because moving it could lose messages',
    leftOut_other: '{{count}} streams are left out, because moving them could lose messages',
    anyTool:
      'Another tool can lose messages with this change, because the fault is in the servers. A command or file from here does not avoid it.',
    newReplica:
      'With Interest retention, a new replica can miss messages that the others keep, above all if a server crashes meanwhile. Conclave compares the replicas afterwards.',
    earlyWrite:
      'Before nats-server 2.11, a new replica can miss all older messages if a message is published just as an R1 stream is scaled up. The present replica keeps them, and Conclave compares the replicas afterwards.',
    restart:
      'On this version of nats-server, a server that crashes in the minute after this change can drop messages from its replica that one consumer has acknowledged and another still needs. The other replicas keep them.',
    overLimit:
      'The stream holds more than this limit, and can keep it because it discards new messages. Until it is within the limit, a replica that is added or rebuilt stops there, and lacks the newest messages.',
    crashDuringMove:
      'Before nats-server 2.15, an R1 stream can lose all its messages if its server crashes during the move, or its new server in the minute after it, even with an intact disk.',
    crashDuringScaling:
      'On these versions of nats-server, this stream can lose all its messages, or its consumers their positions, if one of its servers crashes before the new replicas are in sync, even with an intact disk.',
    crashDuringScalingDown:
      'From nats-server 2.15 on, a stream with Interest retention can lose messages that a consumer needs if one of its servers crashes while it is scaled from R2 to R1.',
    crashAfterUpdate:
      'From nats-server 2.11.0 to 2.12.2, a server that crashes in the minute after any change to a stream can delete its replica when it restarts. An R1 stream is then gone, and an R2 stream has no leader.',
  },
  obstacle: {
    lead: 'With Interest retention, a replica would be without its consumers during this change, and would discard messages. Conclave avoids that by using Limits retention meanwhile, but cannot here.',
    unchangeable:
      'The settings of a sealed stream, or of one that the servers create, cannot be changed. Back it up, and restore it where you need it.',
    perSubject:
      'The stream has a limit for each subject, which would refuse or discard messages meanwhile. Remove that limit first.',
    unwanted:
      'The stream may take subjects that no durable consumer reads. Their messages would stay, and displace others at its limits. Narrow its subjects to those that are read, or remove its limits on messages and bytes.',
    maxMsgs:
      'The stream is too close to its limit on messages. It needs half of it free, and room for up to 65,536 recent messages. Raise the limit first.',
    maxBytes:
      'The stream is too close to its limit on bytes. It needs half of it free, and room for up to 8 MiB of recent messages. Raise the limit first.',
    follower:
      'A follower of this stream can move as it is. To move the leader’s replica, let the leader step down first.',
  },
  detour: {
    title: 'Conclave changes the stream’s settings meanwhile',
    streams_one: '{{count}} stream gets temporary settings, to move safely',
    streams_other: '{{count}} streams get temporary settings, to move safely',
    how: 'With Interest retention, a replica would be without its consumers during this change, and would discard messages. So Conclave sets the retention to Limits, makes the change, and sets it back. Until then the stream also keeps messages that no consumer needs, and if they fill it, it refuses new ones.',
    interrupted: 'If Conclave is stopped in between, a finding says what is left to do.',
    setBack: 'Set back temporary settings…',
  },
  backup: {
    title: 'Back up the stream first',
    how: 'Use the nats CLI to save a backup to a directory:',
  },
  tagged: 'The replica can only move to a server tagged {{tag}}. The stream’s placement settings do not change.',
  notByName:
    'You cannot choose the target: NATS selects it by tag, not by server name, and no tag distinguishes the eligible servers.',
  notByTag:
    'You cannot choose the target: servers before 2.11 accept a target tag only for streams without placement settings.',
} as const;
