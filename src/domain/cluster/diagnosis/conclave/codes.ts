export const conclaveCodes = [
  'clusterUnreachable',
  'conclaveRefused',
  'conclaveJwtExpiring',
  'pollsFailing',
  'repliesUnreadable',
  'requestsDenied',
  'ruleFailed',
] as const;
