import { expect } from 'vitest';
import type { Cluster } from '#scripts/cluster/cluster.ts';
import type { ConnectRequest } from '#contract/features/sign-in.ts';
import type { FindingCode } from '#domain/cluster/diagnosis/codes.ts';
import type { Finding, Severity } from '#domain/cluster/diagnosis/finding.ts';
import type { Incident } from '#domain/cluster/diagnosis/incident.ts';
import type { EngineDeps } from '#engine/deps.ts';
import { statedTime } from '#testing/stated-times.ts';
import { watchIncidents } from './watch-incidents.ts';

/** One failure on real servers. */
export interface Failure {
  readonly code: FindingCode;
  readonly severity: Severity;
  /** Part of the subject's name, so that several failures can share a cluster at the same time. */
  readonly subject?: string;
  /** The stated time runs from when this has resolved. */
  readonly cause: () => unknown;
  readonly repair: () => unknown;
  /** In ms. Default: two minutes. */
  readonly clearsWithin?: number;
}

/** Watches a cluster's incidents, and proves findings on it. */
export async function watchFindings(
  cluster: Cluster,
  request: Partial<ConnectRequest> = {},
  deps: Partial<EngineDeps> = {},
) {
  const { page, incidents } = await watchIncidents(cluster, request, deps);

  /** Causes a failure, waits for its finding for the stated time, repairs it and waits for it to clear. */
  async function prove({ code, severity, subject = '', cause, repair, clearsWithin = 120_000 }: Failure) {
    const find = (rows: readonly Incident[]): Finding | undefined =>
      rows
        .flatMap(({ findings, phase }) => (phase === 'resolved' ? [] : findings))
        .find(
          (one) => one.code === code && one.phase === 'open' && one.subjects.some(({ name }) => name.includes(subject)),
        );
    expect(find(incidents.rows()), 'a finding before the failure').toBeUndefined();
    await cause();
    const caused = Date.now();
    const stated = statedTime(code);
    const finding = find(await incidents.until((rows) => find(rows)?.severity === severity, code, stated))!;
    console.log(`${code} ${severity}: raised after ${Date.now() - caused} ms of ${stated}`);
    await repair();
    await incidents.until((rows) => find(rows) === undefined, `the end of ${code}`, clearsWithin);
    expect(page.messages.filter(({ type }) => type === 'fault')).toEqual([]);
    return finding;
  }

  return { page, incidents, prove };
}
