export const metaCodes = ['metaLeaderless', 'metaNoQuorum', 'metaOneShort', 'metaRescue', 'apiLimitReached'] as const;
