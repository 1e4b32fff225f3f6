export const serverCodes = [
  'serverSilent',
  'serverAbsent',
  'serverStopped',
  'serverUnheard',
  'serverLeaving',
  'serverUnhealthy',
  'storageFull',
  'outOfStorage',
] as const;
