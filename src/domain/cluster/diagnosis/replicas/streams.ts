import { streamRule } from '../stream-groups';

/** Every known replica is on a server that is not responding, so the data cannot be read or written. */
export const streamUnavailable = streamRule({
  code: 'streamUnreachable',
  severity: 'P1',
  isBad: ({ health, offline }) => health === 'unreachable' && offline === null,
});

/** Some replicas respond, but too few to accept a write. HEALTHZ of every live server still reports `ok`. */
export const streamNoQuorum = streamRule({
  code: 'streamNoQuorum',
  severity: 'P1',
  isBad: ({ health }) => health === 'noQuorum',
});

/** Enough replicas respond, but none is elected, for example because no server has room for the data. */
export const streamLeaderless = streamRule({
  code: 'streamLeaderless',
  severity: 'P1',
  isBad: ({ health }) => health === 'leaderless',
});

/** A replica is missing or not responding; the others still accept writes. */
export const streamDegraded = streamRule({
  code: 'streamReduced',
  severity: 'P2',
  isBad: ({ health }) => health === 'reduced',
});
