/** The activity page and its audit log. */
export default {
  title: 'Activity',
  lead: 'Changes made from this browser, and cluster events since this page connected.',
  changes: 'Audit log',
  events: 'Cluster events',
  none: 'No changes made from this browser',
  noneBody:
    'Each change is logged here before it is sent, followed by its outcome. This log is stored in this browser.',
  unread: 'The audit log has not been loaded yet',
  unreadBody: 'Earlier changes are unknown until it loads.',
  time: 'Time',
  who: 'User',
  what: 'Action',
  object: 'Target',
  leaders: 'Leader',
  outcome: 'Outcome',
  published: 'Audit stream',
  publishedAs: {
    whole: 'recorded',
    intent: 'outcome not recorded',
    failed: 'not recorded',
  },
  uncertain: 'Older entries, cluster uncertain',
  uncertainWhy:
    'This browser used to keep one log for all clusters named {{cluster}}. Some of these changes may have been made in a different cluster.',
  open: 'Outcome unknown: still running, or the page was closed first.',
  export: 'Export',
} as const;
