export const conclaveCodes = [
  'clusterUnreachable',
  'conclaveRefused',
  'accessLost',
  'apiUnavailable',
  'conclaveJwtExpiring',
  'pollsFailing',
  'repliesUnreadable',
  'requestsDenied',
  'ruleFailed',
  'stateUnwritable',
] as const;
