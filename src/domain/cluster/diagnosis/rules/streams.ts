import { streamRule } from './stream-groups';

/** Every known copy is on servers that do not answer: the data cannot be read or written. */
export const streamUnavailable = streamRule({
  code: 'streamUnreachable',
  severity: 'P1',
  isBad: ({ health, offline }) => health === 'unreachable' && offline === null,
});

/** Copies answer, but not enough to accept a write. HEALTHZ of every living server says `ok` meanwhile. */
export const streamNoQuorum = streamRule({
  code: 'streamNoQuorum',
  severity: 'P1',
  isBad: ({ health }) => health === 'noQuorum',
});

/** Copies enough answer, and none is elected: no server has room for what is to be stored, for example. */
export const streamLeaderless = streamRule({
  code: 'streamLeaderless',
  severity: 'P1',
  isBad: ({ health }) => health === 'leaderless',
});

/** A copy is silent or missing; the others go on accepting writes. */
export const streamDegraded = streamRule({
  code: 'streamReduced',
  severity: 'P2',
  isBad: ({ health }) => health === 'reduced',
});

/** It refuses messages by its own limits. */
export const streamFull = streamRule({
  code: 'streamFull',
  severity: 'P2',
  isBad: ({ intake }) => intake === 'full',
});

/** A mirror or a stream with sources gets nothing from an origin. */
export const streamStalled = streamRule({
  code: 'streamStalled',
  severity: 'P2',
  isBad: ({ intake }) => intake === 'stalled',
});
