import { streamRule } from '../stream-groups';

/** The stream rejects messages because of its own limits. */
export const streamFull = streamRule({
  code: 'streamFull',
  severity: 'P2',
  isBad: ({ intake }) => intake === 'full',
});

/** A mirror or a stream with sources receives nothing from an upstream. */
export const streamStalled = streamRule({
  code: 'streamStalled',
  severity: 'P2',
  isBad: ({ intake }) => intake === 'stalled',
});
