import { expect } from 'vitest';
import { rescueChecks, type Command, type CommandKind } from '#domain/actions/commands/command.ts';
import { nextRepairStep, type RepairWay } from '#domain/actions/rules/repair.ts';
import { domainName } from '#domain/base/ids.ts';
import type { FindingCode } from '#domain/cluster/diagnosis/codes.ts';
import type { Finding } from '#domain/cluster/diagnosis/finding.ts';
import { isProblem, type Incident } from '#domain/cluster/diagnosis/incident.ts';
import type { StreamModel } from '#domain/cluster/model/cluster-model.ts';
import type { EngineDeps } from '#engine/deps.ts';
import { guides } from '#text/findings/guides/guides.ts';
import { operate } from '#testing/engine/operate.ts';
import { watchFindings } from '#testing/findings/prove.ts';
import type { Stage } from './stage.ts';

const thresholds = {
  'restart-grace': 0,
  'meta-peer-gone-for': 10_000,
  'catch-up-stuck-for': 15_000,
  'replicas-differ-for': 10_000,
  'seen-critical': 15_000,
  'stalled-after': 10_000,
};

const openFindings = (rows: readonly Incident[]) =>
  rows.flatMap(({ findings }) => findings).filter(({ phase }) => phase === 'open');

/** A person in front of Conclave, who does what its guides say. */
export async function openConclave({ line, cluster }: Stage, commands: NonNullable<EngineDeps['commands']>) {
  const urls = [cluster.server('n1').wsUrl];
  const { page, incidents } = await watchFindings(cluster, { urls, thresholds }, { commands });
  const streams = page.watch('streams');
  const isOurs = ({ name, config }: StreamModel) => name === 'S' && config !== null;
  const stream = (await streams.until((rows) => rows.some(isOurs), 'the stream', 60_000)).find(isOurs)!.key;
  const { run, permitted } = operate(line, () => cluster, commands);
  const seen = new Set<string>();

  async function until(isSo: (rows: readonly Incident[]) => boolean, what: string, ms: number) {
    return incidents.until(isSo, what, ms).catch(() => {
      const open = openFindings(incidents.rows()).map(({ code, values }) => [code, values]);
      throw new Error(`not seen within ${ms} ms: ${what}; open: ${JSON.stringify(open)}`);
    });
  }

  async function sees(code: FindingCode, isWanted: (finding: Finding) => boolean = () => true): Promise<Finding> {
    const find = (rows: readonly Incident[]) => openFindings(rows).find((one) => one.code === code && isWanted(one));
    const finding = find(await until((rows) => find(rows) !== undefined, code, 150_000))!;
    seen.add(finding.id);
    return finding;
  }

  async function seesStream(isSo: (stream: StreamModel) => boolean, what: string): Promise<void> {
    await streams.until((rows) => rows.filter(isOurs).some(isSo), what, 10_000);
  }

  /** What the action panel asks for: the checks of a rescue, and the loss that the plan of a removal names. */
  async function confirmed(command: Command): Promise<Command> {
    if (command.kind === 'metaRescue') return { ...command, checks: rescueChecks };
    if (command.kind !== 'serverRemove') return command;
    const plan = await page.call('planCommand', command);
    if (!plan.ok || plan.value.effect.kind !== 'serverGoes') throw new Error('no plan');
    const { lost, unknownAccounts } = plan.value.effect;
    return { ...command, givenUp: { streams: lost.length, accounts: unknownAccounts } };
  }

  /** Plans, confirms and verifies. On its own, for an action on a page to which a step sends the reader. */
  async function performs(command: Command, { mayKeepLeader = false } = {}): Promise<void> {
    const outcome = await run(page, await confirmed(command));
    // The stream still has a leader, but the same one: the guide says to continue.
    if (mayKeepLeader && outcome.kind === 'notVerified' && outcome.reason === 'timeout') return;
    expect(outcome.kind, JSON.stringify(outcome)).toBe('verified');
  }

  const aidsOf = (finding: Finding) => (guides[finding.code]?.(finding) ?? []).flatMap((aids) => aids ?? []);

  /** Presses each button for this action in the guide of a finding, or on the page that it leads to. */
  async function presses(finding: Finding, kind: CommandKind, allowed?: { mayKeepLeader: boolean }): Promise<void> {
    const offered = aidsOf(finding).flatMap((aid): Command | [] => {
      if (aid.kind === 'replace' && kind === 'serverRemove')
        return { kind, domain: domainName(''), target: aid.target, givenUp: { streams: 0, accounts: [] } };
      return aid.kind === 'repair' && aid.command.kind === kind ? aid.command : [];
    });
    expect(offered, `the guide of ${finding.code} offers ${kind}`).not.toEqual([]);
    for (const command of offered) await performs(command, allowed);
  }

  /** Presses the guide's Repair button, and confirms what its dialog offers on three servers. */
  async function rebuilds(finding: Finding): Promise<void> {
    expect(aidsOf(finding)).toContainEqual({ kind: 'rebuild', stream });
    const size = streams.rows().find(isOurs)!.configuredReplicas!;
    const scalesDown = async (ruledOut: readonly RepairWay[]) => {
      await streams.until(
        (rows) => rows.some((one) => isOurs(one) && one.configuredReplicas === size),
        'the size',
        10_000,
      );
      const outcome = await run(page, nextRepairStep(streams.rows().find(isOurs)!, size, ruledOut)!);
      await performs({ kind: 'streamScale', stream, replicas: size });
      return outcome;
    };
    const first = await scalesDown(['streamMove']);
    const isDamageKept = first.kind === 'notVerified' && first.reason === 'damagedChosen';
    expect(isDamageKept ? await scalesDown(['streamMove', 'streamScale']) : first).toMatchObject({ kind: 'verified' });
  }

  /** Runs the guide's host commands for this task, on the servers that it names and one after the other. */
  async function runs(finding: Finding, task: 'start' | 'stop' | 'restart'): Promise<void> {
    const servers = aidsOf(finding).flatMap((aid) => (aid.kind === 'host' && aid.task === task ? aid.server : []));
    expect(servers, `the guide of ${finding.code} says which servers to ${task}`).not.toEqual([]);
    for (const server of servers) {
      await cluster[task](server);
      if (task === 'restart') await cluster.waitForMetaLeader(60_000);
    }
  }

  /** Waits until the incidents that were seen are resolved and no problem is left. */
  async function seesRecovery(): Promise<void> {
    const isLeft = (incident: Incident) =>
      (isProblem(incident) && incident.severity !== 'P3') ||
      (incident.phase !== 'resolved' && incident.findings.some(({ id }) => seen.has(id)));
    await until((rows) => !rows.some(isLeft), 'the recovery', 150_000);
    expect(page.messages.filter(({ type }) => type === 'fault')).toEqual([]);
  }

  return { sees, seesStream, presses, rebuilds, runs, performs, seesRecovery, permitted, page, stream };
}

export type Operator = Awaited<ReturnType<typeof openConclave>>;
