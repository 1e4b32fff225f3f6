import type { AccountId } from '#domain/base/ids.ts';
import { isToken, subject, tokens } from '#transport/subject.ts';
import { accountJszBody, healthzBody, jszBody, raftzBody } from '#wire/requests.ts';
import type { RoundSpec } from './round.ts';

/** A round spec without the expected servers, which are determined when it is sent. */
type Spec = Omit<RoundSpec, 'expected'>;

/** A liveness round ends when all known servers have responded, or this long after they were due (ms). */
const livenessDeadline = 800;

const heavyDeadline = 10_000;

function ping(what: string) {
  return subject('$SYS', 'REQ', 'SERVER', 'PING', what);
}

/** `byStatsz`: for clusters with servers before 2.10, which do not support IDZ. */
export function liveness(byStatsz: boolean): Spec {
  const request = 'liveness';
  const common = { request, body: '', deadlineMs: livenessDeadline, urgent: true } as const;
  return byStatsz
    ? { ...common, family: 'statsz', subject: ping('STATSZ') }
    : { ...common, family: 'idz', subject: ping('IDZ') };
}

export function statsz(): Spec {
  return { request: 'statsz', family: 'statsz', subject: ping('STATSZ'), body: '', deadlineMs: 1000 };
}

/** Totals and meta group. `withAccounts` adds the list of accounts. */
export function summary(withAccounts = false): Spec {
  const body = jszBody(withAccounts ? { accounts: true } : {});
  return { request: 'summary', family: 'summary', subject: ping('JSZ'), body, deadlineMs: 2000, gzip: withAccounts };
}

/** All replicas of every stream. */
export function placement(): Spec {
  const body = jszBody({ streams: true });
  return {
    request: 'placement',
    family: 'placement',
    subject: ping('JSZ'),
    body,
    deadlineMs: heavyDeadline,
    gzip: true,
  };
}

/** All replicas, with consumers and configuration. */
export function configuration(): Spec {
  const body = jszBody({ streams: true, consumers: true, config: true });
  const common = { subject: ping('JSZ'), body, deadlineMs: heavyDeadline, gzip: true } as const;
  return { request: 'configuration', family: 'placement', ...common };
}

/** How much of an account is read. Each includes those before it. */
export type ReadDepth = 'streams' | 'configurations' | 'consumers';

/** The streams of one account. */
export function accountStreams(account: AccountId, depth: ReadDepth = 'streams'): Spec {
  const options = { streams: true, config: depth !== 'streams', consumers: depth === 'consumers' };
  const common = { request: 'account', deadlineMs: heavyDeadline / 2, gzip: true } as const;
  // A name with a dot or a space cannot be a subject token.
  return isToken(account)
    ? {
        ...common,
        family: 'account',
        subject: subject('$SYS', 'REQ', 'ACCOUNT', account, 'JSZ'),
        body: accountJszBody(options),
      }
    : { ...common, family: 'accounts', subject: ping('JSZ'), body: jszBody({ ...options, account }) };
}

/** Each server's own health, and that of its streams and consumers. */
export function health(): Spec {
  const common = { subject: ping('HEALTHZ'), body: healthzBody(), deadlineMs: 2000, gzip: true } as const;
  return { request: 'health', family: 'health', ...common };
}

/** Routes, gateways and leaf connections of every server, one round each. */
export const topologyRounds: readonly Spec[] = [
  { request: 'routes', family: 'routes', subject: ping('ROUTEZ'), body: '', deadlineMs: 2000, gzip: true },
  { request: 'gateways', family: 'gateways', subject: ping('GATEWAYZ'), body: '', deadlineMs: 2000, gzip: true },
  { request: 'leafs', family: 'leafs', subject: ping('LEAFZ'), body: '', deadlineMs: 2000, gzip: true },
];

/** The log state of every peer in a Raft group (2.10.26+). Servers that are not peers send an empty response. */
export function raftGroup(account: AccountId, group: string): Spec {
  const body = raftzBody({ account, group });
  return { request: 'raft', family: 'raft', subject: ping('RAFTZ'), body, deadlineMs: 1000 };
}

/** Builds an account's `$JS.API` prefix from the pattern. `null` if the name is not a valid subject token. */
export function accountPrefix(pattern: string, account: string): readonly string[] | null {
  return isToken(account) ? tokens(pattern.replaceAll('{account}', () => account)) : null;
}
