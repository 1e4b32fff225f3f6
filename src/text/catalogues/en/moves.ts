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
    streams_one: '{{count}} stream gets temporary settings, to move safely',
    streams_other: '{{count}} streams get temporary settings, to move safely',
    how: 'With Interest retention, a replica without its consumers would discard messages. If Conclave is stopped in between, a finding says what is left to do.',
    setBack: 'Set back temporary settings…',
    risk: 'Conclave sets the retention to Limits, makes the change, and sets it back. Meanwhile, unneeded messages stay, and a full stream refuses new ones.',
  },
  backup: {
    first: 'Conclave backs up the stream first.',
    beforeScalingBack: 'Conclave backs up the stream before it scales it back.',
    needsRight: 'This change needs a backup, and so the right to read messages.',
    byHand: 'Back up first',
    offered: 'The backup from before the change is in your downloads.',
    expired: 'The service no longer has the backup from before the change.',
  },
  tagged: 'The replica can only move to a server tagged {{tag}}. The stream’s placement settings do not change.',
  notByName: 'You cannot choose the target: no tag distinguishes the eligible servers.',
  notByTag:
    'You cannot choose the target: servers before 2.11 accept a target tag only for streams without placement settings.',
} as const;
