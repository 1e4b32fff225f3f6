import { setTimeout as sleep } from 'node:timers/promises';
import { expect, onTestFinished, test } from 'vitest';
import { startCluster } from '../../../scripts/cluster/cluster.mjs';
import { waitFor } from '../../../scripts/cluster/wait.mjs';
import { fillDemo } from '../../../scripts/demo/fill.mjs';
import { startTraffic } from '../../../scripts/demo/traffic.mjs';
import { ensureNatsServer } from '../../../scripts/nats-server/ensure.mjs';
import { newestLine } from '../../../scripts/nats-server/lines.mjs';
import { createCommands } from '../../commands/create-commands';
import type { FindingCode } from '../../domain/cluster/diagnosis/codes';
import type { Finding } from '../../domain/cluster/diagnosis/finding';
import type { Incident } from '../../domain/cluster/diagnosis/incident';
import * as healthy from '../workloads/healthy';
import { Shift } from '../workloads/shift';
import { watchFindings } from './prove';
import { workClient } from './work-client';

const minutes = Number(process.env['CONCLAVE_QUIET_MINUTES'] ?? 0);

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

test.runIf(minutes > 0)(
  'ordinary traffic, hard but healthy workloads and a rolling restart raise no false finding',
  { timeout: (minutes + 15) * 60_000 },
  async () => {
    const { mqttListener, ...workloads } = healthy;
    const { path: binary } = await ensureNatsServer({ line: newestLine });
    const cluster = await startCluster({ binary, extraConfig: mqttListener });
    onTestFinished(() => cluster.dispose());
    await fillDemo(cluster);
    const traffic = await startTraffic(cluster, { varies: true });
    const { page, incidents } = await watchFindings(cluster, {}, { commands: () => Promise.resolve(createCommands) });
    onTestFinished(async () => {
      page.close();
      await traffic.stop();
    });
    const site = { cluster, app: await workClient(cluster, 3), shift: new Shift(), minute: 60_000 };
    onTestFinished(() => site.shift.end().finally(site.app.close));
    const idle = new Set(Object.keys(workloads));
    for (const [name, run] of Object.entries(workloads)) await run(site, () => idle.delete(name));
    const start = Date.now();
    const until = (share: number) => sleep(Math.max(0, start + share * minutes * 60_000 - Date.now()));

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

    // The semaphore really refuses writes. It is marked once, which must hold each time that it fills again.
    const full = (rows: readonly Incident[]) => rows.flatMap(({ findings }) => findings).find(isSemaphore);
    const { id: intend, code, count } = full(await incidents.until((rows) => !!full(rows), 'the semaphore', 60_000))!;
    expect(await page.call('triage', { intend, code, count })).toMatchObject({ ok: true });

    await until(1 / 3);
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
    await watching;

    const advice = incidents.rows().filter(({ severity }) => severity === 'advice');
    console.log(`${Math.round((Date.now() - start) / 60_000)} min: ${seen.size} true findings, ${wrong.size} false`);
    console.log(`Advice: ${advice.map(({ id }) => id).join(', ')}`);
    expect(isMarked).toBe(true);
    // The longest job takes seven minutes.
    if (minutes > 7) expect([...idle], 'workloads that did nothing').toEqual([]);
    expect([...wrong]).toEqual([]);
    expect(page.messages.filter(({ type }) => type === 'fault')).toEqual([]);
  },
);
