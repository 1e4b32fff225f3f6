export const conclaveCodes = [
  'clusterUnreachable',
  'conclaveRefused',
  'accessLost',
  'apiUnavailable',
  'conclaveJwtExpiring',
  'consumersUnread',
  'pollsFailing',
  'portsUnread',
  'repliesUnreadable',
  'requestsDenied',
  'ruleFailed',
  'stateUnwritable',
] as const;
