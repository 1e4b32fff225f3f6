import { useState } from 'react';
import { controlNeeds } from '#contract/features/runs.ts';
import { subjectOf } from '#domain/actions/commands/subject.ts';
import type { StreamKey } from '#domain/base/ids.ts';
import type { HealthMark } from '#domain/cluster/model/cluster-model.ts';
import { isBulk, isHandover, isJob, nameOfTask, phaseOfRun, type Run, type RunTask } from '#domain/runs/run.ts';
import { useAccountNames } from '#state/account/use-account-names.ts';
import { controlRun } from '#state/actions/use-runs.ts';
import { useVerifications } from '#state/cluster/use-verifications.ts';
import { useEngine } from '#state/engine/engine-context.tsx';
import { useIsReadOnly } from '#state/engine/use-engine-state.ts';
import { useRows } from '#state/engine/use-topic.ts';
import { useRights } from '#state/sign-in/use-person.ts';
import { useClusterKey } from '#state/use-page-search.ts';
import { formatBytes, formatCount } from '#text/format.ts';
import { literal } from '#text/literal.ts';
import { formatMoment, joinFacts } from '#text/locale.ts';
import { paths } from '#text/paths.ts';
import type { Translate } from '#text/translator.ts';
import { Button, ButtonLink } from '#ui/button.tsx';
import { Notice } from '#ui/notice.tsx';
import { useTranslation } from '#ui/translate.ts';
import { Name } from '#widgets/name.tsx';
import { Status } from '#widgets/status.tsx';
import { stepStatus } from '#widgets/step-status.ts';
import { VerificationTally } from '#widgets/verification.tsx';

interface RunItemProps {
  readonly run: Run;
  readonly isStale: boolean;
  readonly onResume: () => void;
  readonly onLeave: () => void;
}

export function RunItem({ run, isStale, onResume, onLeave }: RunItemProps) {
  const { t } = useTranslation();
  const engine = useEngine();
  const rights = useRights();
  const nameOf = useAccountNames();
  const [isRefused, setRefused] = useState(false);
  const [showsSteps, setShowsSteps] = useState(false);
  const { task, state, account, person } = run;
  const isAllowed = !useIsReadOnly() && !isStale && rights !== null && controlNeeds[task.kind](rights);
  const controls = isAllowed ? run.controls : [];
  const hasSteps = isBulk(task) || task.kind === 'leaders' || task.kind === 'spread';
  const screen = screenOf(useClusterKey(), task);
  const time = formatMoment(run.startedAt);
  const facts = [
    describeProgress(t, run),
    ...(account === null ? [] : [literal(nameOf(account))]),
    person === null ? t('runs:started', { time }) : t('runs:startedBy', { time, person: literal(person) }),
  ];
  return (
    <li
      data-testid="run"
      data-kind={task.kind}
      data-state={state}
      className="flex flex-col gap-2 py-3 wrap-anywhere first:pt-0"
    >
      <div className="flex flex-wrap items-baseline justify-between gap-x-3">
        <h3 className="type-strong">{titleOf(t, task)}</h3>
        <Status mark={isStale ? 'unknown' : markOf(run)} word={t(`runs:state.${state}`)} />
      </div>
      <p className="text-text-2">{joinFacts(facts)}</p>
      {task.kind === 'verification' && <Verified streams={task.streams.slice(0, run.progress.done)} />}
      {isRefused && <Notice tone="warn" title={t('runs:notNow')} announce />}
      <div className="flex flex-wrap gap-2 empty:hidden">
        {hasSteps && phaseOfRun(run) === 'idle' && controls.length > 0 && (
          <Button onClick={onResume}>{t('runs:resume')}</Button>
        )}
        {isAllowed && (task.kind === 'verification' || task.kind === 'resend') && (
          <Button onClick={onResume}>{t(phaseOfRun(run) === 'idle' ? 'runs:resume' : 'verify:results')}</Button>
        )}
        {isAllowed && isHandover(task) && <Button onClick={onResume}>{t('runs:open')}</Button>}
        {isAllowed && screen !== null && phaseOfRun(run) !== 'over' && (
          <ButtonLink href={screen} onClick={onLeave}>
            {t('runs:open')}
          </ButtonLink>
        )}
        {controls.map((control) => (
          <Button key={control} onClick={() => void controlRun(engine, run, control).then((is) => setRefused(!is))}>
            {t(`runs:control.${control}`)}
          </Button>
        ))}
        {hasSteps && (
          <Button look="quiet" aria-expanded={showsSteps} onClick={() => setShowsSteps(!showsSteps)}>
            {t('runs:steps')}
          </Button>
        )}
      </div>
      {task.kind === 'peerChange' && <Steps run={run.id} showsAll={false} />}
      {hasSteps && (showsSteps || phaseOfRun(run) === 'idle') && <Steps run={run.id} showsAll={showsSteps} />}
    </li>
  );
}

function Verified({ streams }: { readonly streams: readonly StreamKey[] }) {
  return <VerificationTally verifications={useVerifications(streams)} />;
}

/** The steps that went wrong are always shown. */
function Steps({ run, showsAll }: { readonly run: string; readonly showsAll: boolean }) {
  const { t } = useTranslation();
  const nameOf = useAccountNames();
  return useRows('runSteps', { run }).rows.map(({ command, state }, index) => {
    if (!showsAll && (state.kind !== 'stopped' || state.why.kind === 'called')) return null;
    const { account, names } = subjectOf(command);
    return (
      <div
        key={index}
        data-testid="run-step"
        data-state={state.kind}
        className="flex flex-wrap items-baseline justify-between gap-x-3 [&_.truncate]:whitespace-normal"
      >
        {account === null ? t('leaders:metaGroup') : <Name text={[nameOf(account), ...names].join(' / ')} />}
        {state.kind !== 'waiting' && <Status {...stepStatus(t, state)} />}
      </div>
    );
  });
}

function markOf(run: Run): HealthMark {
  if (run.state === 'waiting' || phaseOfRun(run) === 'active') return 'busy';
  if (phaseOfRun(run) === 'idle') return 'warn';
  return run.state === 'done' ? 'ok' : 'unknown';
}

function titleOf(t: Translate, task: RunTask): string {
  const name = literal(nameOfTask(task));
  if (task.kind === 'streamScale') return t('runs:title.streamScale', { replicas: task.replicas });
  if (task.kind === 'spread') return t('spread:title');
  if (task.kind === 'verification') return t('verify:title');
  if (task.kind === 'resend') return t(task.target === null ? 'failures:sendTitle' : 'failures:replayTitle');
  if (isBulk(task)) return t(`bulk:title.${task.kind}`, { server: name });
  if (task.kind === 'leaders') return t(task.server ? 'leaders:awayTitle' : 'leaders:balanceTitle', { server: name });
  if (task.kind === 'maintenance')
    return t(task.server ? 'maintenance:title' : 'maintenance:restart.title', { server: name });
  return task.kind === 'evacuation' ? t('evacuate:title', { server: name }) : t(`runs:title.${task.kind}`, { name });
}

function describeProgress(t: Translate, { task, progress: { done, of } }: Run): string {
  if (task.kind === 'maintenance') return t('runs:stepsSeen', { done, of });
  if (task.kind === 'streamingMove' || task.kind === 'publishMany' || task.kind === 'resend')
    return t('runs:messages', { done, of });
  const format = isJob(task) ? formatBytes : formatCount;
  return t('runs:progress', { done: format(done), of: format(Math.max(of, done)) });
}

/** Where it is followed in detail, and resumed. */
function screenOf(cluster: string, task: RunTask): string | null {
  if (task.kind === 'evacuation') return paths.server(cluster, task.server, { open: 'evacuation' });
  if (task.kind === 'streamingMove') return paths.streaming(cluster, { system: task.choices.system, tab: 'move' });
  if (task.kind !== 'maintenance') return null;
  return task.server
    ? paths.maintenance(cluster, task.server, task.search)
    : paths.rollingRestart(cluster, task.search);
}
