export const conclaveCodes = ['clusterUnreachable', 'conclaveRefused', 'ruleFailed'] as const;
