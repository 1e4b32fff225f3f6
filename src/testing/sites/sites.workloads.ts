/**
 * Random mirrors and sources between a hub, two edges, a second region and other accounts. Links are cut and frozen, and
 * upstreams are created again. CONCLAVE_WORKLOAD_SEED repeats a run.
 */
import { randomInt } from 'node:crypto';
import { setTimeout as letRun } from 'node:timers/promises';
import { test, vi } from 'vitest';
import { isStopped } from '#domain/cluster/balance/copies/copy-balance.ts';
import type { FindingCode } from '#domain/cluster/diagnosis/codes.ts';
import { maxFindingsPerRule } from '#domain/cluster/diagnosis/diagnosis.ts';
import { BalancesModule } from '#engine/modules/balances/module.ts';
import { DiagnosisModule } from '#engine/modules/diagnosis/module.ts';
import { Random } from '#testing/asset-config/random.ts';
import { Shift } from '#testing/workloads/shift.ts';
import { startWitness } from '#testing/workloads/witness.ts';
import { serverAt, startDeployment } from './deployment.ts';
import { Flow } from './flow.ts';
import { dealFlows, describeFlow, upstreamName } from './flow-cases.ts';
import { judgeFlow } from './flow-judge.ts';

const seed = Number(process.env['CONCLAVE_WORKLOAD_SEED'] ?? randomInt(2 ** 31));
const count = 40;
/** The phases, in ms. */
const [beforeMs, outageMs, afterMs, restMs] = [30_000, 50_000, 40_000, 75_000];
const thresholds = { 'seen-critical': 30_000, 'copy-stopped-after': 10_000 };
const patiently = { timeout: 180_000, interval: 1000 };

Object.assign(maxFindingsPerRule, { other: 2 * count });

test.concurrent.for(['2.15', '2.11'] as const)(
  `${count} flows on %s, CONCLAVE_WORKLOAD_SEED=${seed}`,
  { timeout: 720_000 },
  async (line, { expect, onTestFinished }) => {
    const deployment = await startDeployment(line);
    onTestFinished(deployment.dispose);
    const { cluster } = deployment;
    const flows = dealFlows(new Random(seed + Number(line.slice(2))), count).map((one) => new Flow(deployment, one));
    for (const flow of flows) await flow.create();

    const { holder, close } = await startWitness(cluster, { thresholds, urls: [cluster.server(serverAt.hub).wsUrl] });
    onTestFinished(close);
    const modules = holder.session!.modules!;
    const copies = () => modules.get(BalancesModule).book.copies.all(holder.view!.model);
    const links = flows.reduce((sum, { one }) => sum + one.from.length, 0);
    const isCompared = () =>
      copies().filter(({ state, waiting }) => !isStopped(state) && waiting.most === 0).length === links;
    await vi.waitUntil(isCompared, patiently);

    const [publishing, listening] = [new Shift(), new Shift()];
    onTestFinished(() => Promise.all([publishing.end(), listening.end()]).then(() => undefined));
    const codes = new Map(flows.map(({ one }) => [one.name, new Set<FindingCode>()]));
    const diagnosis = modules.get(DiagnosisModule);
    listening.repeat(1000, () => {
      for (const finding of diagnosis.findings.filter(({ severity }) => severity !== 'advice'))
        for (const { name } of diagnosis.subjectsOf(finding))
          codes.get(/FLOW\d+/.exec(name)?.[0] ?? '')?.add(finding.code);
    });
    for (const [index, flow] of flows.entries()) publishing.after(index * 6, () => flow.publishIn(publishing));
    await letRun(beforeMs);
    await Promise.all(flows.filter(({ one }) => one.isRecreated).map((flow) => flow.recreateUpstream()));
    cluster.uplinks!.cut(serverAt.edge1);
    cluster.uplinks!.hold(serverAt.edge2);
    await cluster.freeze(serverAt.west);
    await letRun(outageMs);
    expect(await cluster.monitor(serverAt.edge1, '/leafz'), 'the cut').toMatchObject({ leafnodes: 0 });
    await cluster.thaw(serverAt.west);
    for (const edge of [serverAt.edge1, serverAt.edge2]) cluster.uplinks!.join(edge);
    const isInContact = () =>
      copies().every(
        ({ state, external }) =>
          external === 'FROM.APP.API' || ['even', 'unverified', 'behind', 'stalled'].includes(state),
      );
    // A link that does not come back is a case like any other: its stall must raise a finding.
    const giveUpAt = Date.now() + 3 * afterMs;
    await letRun(afterMs);
    await vi.waitUntil(() => isInContact() || Date.now() > giveUpAt, patiently);
    await publishing.end();
    await letRun(restMs);

    const tally: Record<string, number> = {};
    const wrong: string[] = [];
    for (const flow of flows) {
      const { one } = flow;
      const balanceAt = (name: string) => copies().find((copy) => copy.name === name);
      const own = await Promise.all(
        one.from.map(async (site) => ({
          truth: await flow.countAt(site),
          balance: balanceAt(upstreamName(one, site)),
        })),
      );
      const heard = codes.get(one.name)!;
      const { kind, errors } = judgeFlow(one, { codes: heard, links: own }, line);
      tally[kind] = (tally[kind] ?? 0) + 1;
      const seen = own.map(
        ({ truth, balance }) => `${JSON.stringify(truth)} ${balance?.state} ${balance?.error ?? ''}`,
      );
      if (errors.length > 0)
        wrong.push(`${describeFlow(one)}: ${errors.join('; ')}\n    ${[...heard].join()} ${seen.join()}`);
    }
    console.log([`${line}, CONCLAVE_WORKLOAD_SEED=${seed}: ${JSON.stringify(tally)}`, ...wrong].join('\n'));
    expect(wrong.length).toBe(0);
  },
);
