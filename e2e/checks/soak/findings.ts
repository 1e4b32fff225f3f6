import { setTimeout as sleep } from 'node:timers/promises';
import { expect } from '@playwright/test';
import { waitFor } from '#scripts/cluster/wait.ts';
import type { FindingCode } from '#domain/cluster/diagnosis/codes.ts';
import type { Finding } from '#domain/cluster/diagnosis/finding.ts';
import type { Incident } from '#domain/cluster/diagnosis/incident.ts';
import type { openServicePage } from '#testing/service-page.ts';
import type { Cluster } from '#e2e/support/world.ts';

const patient = { timeout: 120_000 };

/** What is true while one of the demo's servers is stopped. It has R1 and R2 assets, which stop with their server. */
const causes: readonly FindingCode[] = ['serverLeaving', 'serverStopped'];
const consequences: readonly FindingCode[] = [
  'streamReduced',
  'streamUnreachable',
  'streamNoQuorum',
  'replicaDetached',
  'consumerUnavailable',
];

/** Planned waits that the figures cannot tell from slow ones. They may be a P3. */
const plannedWaits = ['APP / LONG_JOBS / worker', 'APP / PUT_OFF / worker'];

const isSemaphore = ({ code, subjects }: Finding) => code === 'streamFull' && subjects[0].name === 'APP / SEMAPHORE';

function isPlannedWait({ severity, subjects }: Finding): boolean {
  return severity === 'P3' && subjects.every(({ name }) => plannedWaits.includes(name));
}

/** Judges each finding that a page of the service gets from now on. */
export function judgeFindings(cluster: Cluster, page: Awaited<ReturnType<typeof openServicePage>>) {
  const incidents = page.watch('incidents');
  const start = Date.now();
  let restarting: string | null = null;
  let isMarked = false;
  const wrong = new Set<string>();
  const judge = ({ severity, phase, findings, triage }: Incident) => {
    if (severity === 'advice' || phase !== 'open') return;
    const [cause] = findings;
    const isRestart = causes.includes(cause.code) && cause.subjects[0].name === restarting;
    for (const finding of findings.filter((one) => one.phase === 'open')) {
      const line = `${restarting ?? 'no'} restart: ${finding.id} (${finding.code}, cause ${cause.code})`;
      const isOfRestart = isRestart && (finding === cause || consequences.includes(finding.code));
      const isIntended = finding === cause && triage?.kind === 'intended';
      isMarked ||= isIntended;
      const isTrue = isOfRestart || isIntended || isPlannedWait(finding) || (isSemaphore(finding) && !isMarked);
      if (isTrue || wrong.has(line)) continue;
      console.log(`${(Date.now() - start) / 1000} s, ${line}`, JSON.stringify(finding));
      wrong.add(line);
    }
  };
  const judging = setInterval(() => incidents().forEach(judge), 100);

  return {
    /** The semaphore really refuses writes. It is marked once, which must hold each time that it fills again. */
    async markSemaphore() {
      const full = () =>
        incidents()
          .flatMap(({ findings }) => findings)
          .find(isSemaphore);
      const { id: intend, code, count } = await waitFor(full, { what: 'the semaphore is full', timeoutMs: 60_000 });
      expect(await page.request('triage', { intend, code, count })).toMatchObject({ value: null });
    },
    /** Meanwhile, the findings about that server and its assets are true. */
    async restart(name: string, how: 'lameDuck' | 'stop', awayMs: number) {
      const phase = () => incidents().find(({ id }) => id === `serverDown:${name}`)?.phase;
      restarting = name;
      await cluster[how](name);
      await waitFor(() => cluster.server(name).state === 'stopped', { what: `${name} stopped`, timeoutMs: 180_000 });
      await expect.poll(phase, patient).toBe('open');
      await sleep(awayMs);
      await cluster.start(name);
      await cluster.waitUntilHealthy(patient.timeout);
      await expect.poll(phase, patient).toBe('resolved');
      restarting = null;
    },
    conclude() {
      expect.soft(isMarked).toBe(true);
      expect.soft([...wrong]).toEqual([]);
    },
    close: () => clearInterval(judging),
  };
}
