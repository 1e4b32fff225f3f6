/** Labels of the shared controls. */
export default {
  close: 'Close',
  copy: 'Copy',
  copied: 'Copied',
  loading: 'Loading',
  notLoaded: 'Not loaded. Reload once Conclave’s web server responds.',
  retry: 'Try again',
  table: {
    select: { row: 'Select row', all: 'Select all matching rows' },
    total: 'Total',
    columns: 'Columns',
    reset: 'Reset to default',
    isDefault: 'These are the default columns',
    export: 'Export',
    contents_one: '{{count}} row, with all columns',
    contents_other: '{{count}} rows, with all columns',
    partial: 'This list may be incomplete. The file is marked as partial.',
    stale: 'These are the last known values. The file is marked as stale.',
    writing: 'Writing the file',
    csv: 'Save as CSV',
    json: 'Save as JSON',
  },
} as const;
