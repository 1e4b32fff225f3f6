/** Choosing the target of a replica move. */
export default {
  target: 'Move to',
  anyServer: 'Let the meta leader choose',
  serverWithTag: 'A server tagged {{tag}} ({{servers}})',
  anyWithTag: 'A server tagged {{tag}}',
  tagged: 'The replica can only move to a server tagged {{tag}}. The stream’s placement settings do not change.',
  notByName:
    'You cannot choose the target: NATS selects it by tag, not by server name, and no tag distinguishes the eligible servers.',
  notByTag:
    'You cannot choose the target: servers before 2.11 accept a target tag only for streams without placement settings.',
} as const;
