import { useEffect, useState } from 'react';
import type { Command, Outcome, Plan } from '#domain/actions/commands/command.ts';
import { CopyRisks } from '#domain/actions/preconditions/copy-risk.ts';
import { damagedOn, leaderOf } from '#domain/actions/preconditions/group.ts';
import { nextRepairStep, wayRuledOutBy, type RepairWay } from '#domain/actions/rules/repair.ts';
import { runSteps, type SequencePort } from '#domain/actions/steps/run-steps.ts';
import type { StreamKey } from '#domain/base/ids.ts';
import type { StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { rebuildSource } from '#domain/cluster/verification/comparison.ts';
import type { OpError } from '#domain/session/access/errors.ts';
import type { Result } from '#lib/result.ts';
import { useCommand, type CommandCalls } from '#state/actions/use-command.ts';
import { useCluster, useServers } from '#state/cluster/use-rows.ts';
import { useStream } from '#state/cluster/use-streams.ts';
import { useVerifications } from '#state/cluster/use-verifications.ts';
import { useMay, useMayBackUp, useMayRun } from '#state/sign-in/use-person.ts';
import { literal } from '#text/literal.ts';
import { Button } from '#ui/button.tsx';
import { useTranslation, type Translate } from '#ui/translate.ts';
import { saveBackupOf } from './backups/offered-backup.tsx';
import { OutcomeView, SendingStatus } from './command-run-parts.tsx';
import { CopyRiskRefusal } from './copy-risk-notices.tsx';
import { CommandPlan } from './plan/command-plan.tsx';
import { PlanDrawer } from './plan/plan-drawer.tsx';
import { PlanLayout } from './plan/plan-layout.tsx';
import type { PlanText } from './plan/plan-text.ts';
import { RepairTable } from './repair-table.tsx';
import { useCommandRun } from './use-command-run.ts';
import { VerifyButton } from './verification/verify-button.tsx';

export interface RepairDialogProps {
  readonly stream: StreamKey;
  readonly name: string;
  /** The configured replica count, to be restored. */
  readonly replicas: number;
  readonly onClose: () => void;
}

/** Replaces the replicas of a stream that are damaged, missing or stuck. Each step follows from what the servers report now. */
export function RepairDialog({ stream, name, replicas, onClose }: RepairDialogProps) {
  const { t } = useTranslation();
  const row = useStream(stream);
  return (
    <PlanDrawer
      manual="rebuild"
      target={{ stream }}
      title={t('actions:repair.title', { name: literal(name) })}
      onClose={onClose}
      actions={<Button onClick={onClose}>{t('actions:close')}</Button>}
    >
      {row && <Steps stream={row} size={replicas} />}
    </PlanDrawer>
  );
}

type Answer = Result<Outcome, OpError>;

const outcomeOf = (answer: Answer | null) => (answer?.ok ? answer.value : null);

function Steps({ stream, size }: { readonly stream: StreamModel; readonly size: number }) {
  const { t } = useTranslation();
  const calls = useCommand();
  const mayVerify = useMay('verifyReplicas');
  const mayMove = useMayRun('streamMove');
  const [answers, setAnswers] = useState<readonly Answer[]>([]);
  const [ruledOut, setRuledOut] = useState<readonly RepairWay[]>(mayMove ? [] : ['streamMove']);
  const [phase, setPhase] = useState<'open' | 'checking' | 'sent' | 'repaired'>('open');
  const damaged = damagedOn(stream);
  const next = nextRepairStep(stream, size, ruledOut);
  const note = (answer: Answer) => {
    saveBackupOf(answer);
    setAnswers((known) => [...known, answer]);
  };
  const ruleOut = (way: RepairWay) => setRuledOut((known) => (known.includes(way) ? known : [...known, way]));

  /** Goes on if the dialog is closed, so that the stream gets its replicas back. */
  async function carryOut(plan: Plan): Promise<void> {
    const { command } = plan;
    setPhase('checking');
    const answer = await calls.run(plan, undefined, () => setPhase('sent'));
    note(answer);
    const outcome = outcomeOf(answer);
    // Scaling back alone replaces no replica.
    const replacesAll = command.kind === 'streamScale' && (command.replicas < size || damaged.length === 0);
    const isLast = replacesAll || (command.kind === 'streamMove' && damaged.length === 1);
    let isRepaired = isLast && outcome?.kind === 'verified';
    if (isScalingDown(command, size) && (outcome?.kind === 'verified' || outcome?.kind === 'notVerified')) {
      if (outcome.kind === 'notVerified' && outcome.reason === 'damagedChosen') ruleOut('streamScale');
      const back = await runUnattended(calls, { ...command, replicas: size });
      if (back !== null) note(back);
      isRepaired &&= outcomeOf(back)?.kind === 'verified';
    }
    setPhase(isRepaired ? 'repaired' : 'open');
  }

  const isOver = phase === 'repaired' || (phase === 'open' && next === null);
  return (
    <div className="flex flex-col gap-4">
      {answers.map((answer, index) => (
        <OutcomeView key={index} answer={answer} />
      ))}
      {(phase === 'checking' || phase === 'sent') && <SendingStatus isSent={phase === 'sent'} />}
      {phase === 'open' && next !== null && (
        <Step stream={stream} size={size} step={next} onRuledOut={ruleOut} onConfirm={(plan) => void carryOut(plan)} />
      )}
      {isOver && <p>{t(phase === 'repaired' ? 'actions:repair.done' : 'actions:repair.nothing')}</p>}
      {isOver && mayVerify && (
        <div>
          <VerifyButton streams={[stream.key]} />
        </div>
      )}
    </div>
  );
}

function isScalingDown(command: Command, size: number): command is Extract<Command, { kind: 'streamScale' }> {
  return command.kind === 'streamScale' && command.replicas < size;
}

/** Waits out a passing refusal. `null`: nothing was sent, so the dialog shows the command's plan. */
async function runUnattended({ plan, run }: CommandCalls, command: Command): Promise<Answer | null> {
  let answer: Answer | null = null;
  const port: SequencePort = {
    plan,
    run: async (planned) => (answer = await run(planned)),
    pause: () => new Promise((resolve) => setTimeout(resolve, 500)),
    alarm: () => null,
  };
  await runSteps([{ command }], port, () => undefined);
  return answer;
}

interface StepProps {
  readonly stream: StreamModel;
  readonly size: number;
  readonly step: Command;
  readonly onRuledOut: (way: RepairWay) => void;
  readonly onConfirm: (plan: Plan) => void;
}

function Step({ stream, size, step, onRuledOut, onConfirm }: StepProps) {
  const { t } = useTranslation();
  const run = useCommandRun(step);
  const servers = useServers().rows;
  const accounts = useCluster()?.accounts ?? [];
  const mayBackUp = useMayBackUp();
  const comparison = useVerifications([stream.key])[0]?.comparison;
  // A verification that found no fault is older than the damage.
  const isVerified = comparison?.faults.length ? rebuildSource(comparison, stream) === leaderOf(stream) : false;
  const closedWay = run.plan && wayRuledOutBy(run.plan);
  useEffect(() => {
    if (closedWay !== null) onRuledOut(closedWay);
  }, [closedWay, onRuledOut]);
  // No replica is discarded unless the stream can be scaled back.
  const risks = new CopyRisks(servers, accounts);
  const back = isScalingDown(step, size) ? ({ kind: 'scale', kept: step.replicas, size } as const) : null;
  const refusal = back && risks.refusalOf(stream, back);
  const subject = <RepairTable stream={stream} step={step} size={size} />;
  if (refusal !== null)
    return <PlanLayout text={null} answer={<CopyRiskRefusal risk={refusal} stream={stream.key} />} subject={subject} />;
  const backsUp = back !== null && risks.of(stream, back) === 'needsBackup';
  const reword = (text: PlanText): PlanText => ({
    ...text,
    ...(isVerified && { isByCounts: false }),
    changes: [describeStep(t, step, size)],
    risks: [...(text.risks ?? []), ...(backsUp ? [t('moves:backup.beforeScalingBack')] : [])],
    details: [...(text.changes ?? []), ...(text.details ?? [])],
  });
  return (
    <CommandPlan
      run={run}
      within="repair"
      subject={subject}
      obstacle={backsUp && !mayBackUp ? t('moves:backup.needsRight') : undefined}
      label={step.kind === 'streamMove' ? t('actions:repair.confirm') : undefined}
      reword={reword}
      onConfirm={onConfirm}
    />
  );
}

function describeStep(t: Translate, step: Command, size: number): string {
  if (step.kind === 'streamMove') return t('actions:repair.move', { server: literal(step.from) });
  if (step.kind !== 'streamScale') return t('actions:repair.stepDown');
  if (step.replicas === size) return t('actions:repair.scaleBack', { replicas: size });
  if (step.replicas === 1) return t('actions:repair.fromLeader', { replicas: size });
  return t('actions:repair.scaleDown', { kept: step.replicas, replicas: size });
}
