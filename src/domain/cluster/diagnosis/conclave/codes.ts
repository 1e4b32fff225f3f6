export const conclaveCodes = [
  'clusterUnreachable',
  'conclaveRefused',
  'accessLost',
  'apiUnavailable',
  'conclaveJwtExpiring',
  'pollsFailing',
  'portsUnread',
  'repliesUnreadable',
  'requestsDenied',
  'ruleFailed',
  'stateUnwritable',
] as const;
