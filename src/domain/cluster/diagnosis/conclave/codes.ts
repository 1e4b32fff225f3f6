export const conclaveCodes = [
  'clusterUnreachable',
  'conclaveRefused',
  'conclaveJwtExpiring',
  'pollsFailing',
  'repliesUnreadable',
  'requestsDenied',
  'ruleFailed',
  'stateUnwritable',
] as const;
