import { setTimeout as sleep } from 'node:timers/promises';
import { expect } from '@playwright/test';
import { waitFor } from '#scripts/cluster/wait.ts';
import { createCommands } from '#commands/create-commands.ts';
import type { FindingCode } from '#domain/cluster/diagnosis/codes.ts';
import type { Finding } from '#domain/cluster/diagnosis/finding.ts';
import type { Incident } from '#domain/cluster/diagnosis/incident.ts';
import { watchIncidents } from '#testing/findings/watch-incidents.ts';
import type { Cluster } from '#e2e/support/world.ts';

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

/** Judges each finding of an engine from now on, for at least so many minutes. */
export async function judgeFindings(cluster: Cluster, minutes: number) {
  const { page, incidents } = await watchIncidents(cluster, {}, { commands: () => Promise.resolve(createCommands) });
  const start = Date.now();
  let restarting: string | null = null;
  let isMarked = false;
  const [seen, wrong] = [new Set<string>(), new Set<string>()];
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
      if (!isTrue && !wrong.has(line))
        console.log(`${(Date.now() - start) / 1000} s, ${line}`, JSON.stringify(finding));
      (isTrue ? seen : wrong).add(line);
    }
  };
  const watching = incidents.until(
    (rows) => (rows.forEach(judge), Date.now() - start > minutes * 60_000 && restarting === null),
    'the end',
    (minutes + 10) * 60_000,
  );

  return {
    /** The semaphore really refuses writes. It is marked once, which must hold each time that it fills again. */
    async markSemaphore() {
      const full = (rows: readonly Incident[]) => rows.flatMap(({ findings }) => findings).find(isSemaphore);
      const { id: intend, code, count } = full(await incidents.until((rows) => !!full(rows), 'the semaphore', 60_000))!;
      expect(await page.call('triage', { intend, code, count })).toMatchObject({ ok: true });
    },
    /** Restarts one server after the other. Meanwhile, the findings about that server and its assets are true. */
    async restartEachServer() {
      for (const [index, { name }] of cluster.servers.entries()) {
        restarting = name;
        await (index % 2 === 0 ? cluster.lameDuck(name) : cluster.stop(name));
        await waitFor(() => cluster.server(name).state === 'stopped', { what: `${name} stopped`, timeoutMs: 180_000 });
        const phaseOf = (rows: readonly Incident[]) => rows.find(({ id }) => id === `serverDown:${name}`)?.phase;
        await incidents.until((rows) => phaseOf(rows) === 'open', `the incident of ${name}`);
        // As long as a process takes to be replaced. Some servers return before anything has timed out.
        await sleep(index * 10_000);
        await cluster.start(name);
        await cluster.waitUntilHealthy(120_000);
        await incidents.until((rows) => phaseOf(rows) === 'resolved', `the recovery of ${name}`, 120_000);
      }
      restarting = null;
    },
    async conclude() {
      await watching;
      const advice = incidents.rows().filter(({ severity }) => severity === 'advice');
      console.log(`${Math.round((Date.now() - start) / 60_000)} min: ${seen.size} true findings, ${wrong.size} false`);
      console.log(`Advice: ${advice.map(({ id }) => id).join(', ')}`);
      expect(isMarked).toBe(true);
      expect([...wrong]).toEqual([]);
      expect(page.messages.filter(({ type }) => type === 'fault')).toEqual([]);
    },
    close: () => page.close(),
  };
}
