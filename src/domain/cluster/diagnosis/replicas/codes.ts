export const replicaCodes = [
  'streamUnreachable',
  'streamOffline',
  'streamNoQuorum',
  'streamLeaderless',
  'streamReduced',
] as const;
