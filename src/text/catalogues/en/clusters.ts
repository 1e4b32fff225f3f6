/** The switch between the clusters of one service. */
export default {
  title: 'Clusters',
  switch: 'Switch cluster',
  state: { ok: 'Healthy', busy: 'Settling', warn: 'Degraded', crit: 'Critical', unknown: 'Unknown' },
  notConnected: 'Not connected',
  others: { healthy: 'Others: healthy', unknown: 'Others: unknown' },
  stale: 'The service is not responding, so these states are unknown.',
  inPalette: 'cluster',
  gone: {
    title: 'This service has no cluster “{{id}}”',
    body: 'The service may have been restarted without it, or with another label for it. If the cluster returns, this page continues automatically.',
    action: 'Show the available clusters',
  },
} as const;
