import type { Bounds } from './results.ts';

/**
 * Results that are known to exceed their limit, by name. Such a result fails a run only beyond `upTo`, which has the unit and
 * the reference of its limit. Remove an entry when its cause is mended. The manual lists each with `what` and `why`.
 */
export const knownMisses: Readonly<Record<string, { upTo: Bounds; what: string; why: string }>> = {
  'task time, 20,000 consumers: the stream list': {
    upTo: { max: 85 },
    what: 'The longest task while a list of 10,000 streams is watched',
    why: "About twice a minute, Chromium collects the garbage of the page's heap of 35 MiB.",
  },
  'placement matrix: first draw, 10000 streams': {
    upTo: { p95: 520 },
    what: 'The slowest of ten first draws of the placement matrix, with 10,000 streams',
    why: 'In the first seconds after signing in, a draw takes up to twice as long as later ones.',
  },
  'placement matrix: frame interval while zooming, 10000 streams': {
    upTo: { p99: 35 },
    what: 'Dropped frames while that matrix is zoomed',
    why: 'Up to 2 % of the frames are late, all in the first three seconds after the page has opened.',
  },
  'sign-in against the CLI, 1000 streams on 5 servers': {
    upTo: { median: 85 },
    what: 'Signing in to five servers with 1,000 streams, as a share of the time of the CLI',
    why: 'It lies between 62 and 66 % on fast machines, and was 79 % on one that needs 0.7 s for the sorting.',
  },
  'a million messages, page: search against the CLI': {
    upTo: { median: 2.8 },
    what: 'Searching at full speed in page-only mode, as a multiple of the CLI',
    why: 'To import the replies and compress them for a browser, the server alone needs twice the CPU time that the CLI takes in all.',
  },
  'a million messages, page: save against the CLI': {
    upTo: { median: 3.5 },
    what: 'Saving at full speed in page-only mode, as a multiple of the CLI',
    why: 'It lies between 2.7 and 3.5. The server needs twice the time of the CLI to send the messages to a browser.',
  },
  'memory of the service, 10,000 streams': {
    upTo: { max: 315 },
    what: 'The resident memory of the service with 10,000 streams',
    why: 'It stays near 300 MiB, and single minutes reach about 315 MiB. The code of Node itself takes about 60 MiB of that.',
  },
  'thirty pages publish such messages: the reads of another tenant': {
    upTo: { max: 1000 },
    what: "A tenant's slowest read while thirty pages of another publish large messages",
    why: 'The service unpacks ten requests at a time, whoever sent them, so a read waits behind the large ones.',
  },
};
