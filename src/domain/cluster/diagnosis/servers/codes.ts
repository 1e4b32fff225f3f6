export const serverCodes = [
  'serverSilent',
  'serverStopped',
  'serverUnheard',
  'serverLeaving',
  'serverUnhealthy',
  'storageFull',
  'outOfStorage',
] as const;
