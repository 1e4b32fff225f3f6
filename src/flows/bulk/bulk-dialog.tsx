import { isResponding } from '#domain/cluster/model/presence.ts';
import { MissingAccess } from '#flows/access/missing-access.tsx';
import { lacksAccess } from '#flows/blocked.ts';
import { useState } from 'react';
import { bulkConfirmation, type BulkAction } from '#domain/actions/bulk/bulk.ts';
import type { StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { maxStreamReplicas } from '#domain/cluster/raft/quorum.ts';
import { isStepDone } from '#domain/runs/run.ts';
import { useSequence } from '#state/actions/use-sequence.ts';
import { literal } from '#text/literal.ts';
import { joinSentences } from '#text/locale.ts';
import { Select } from '#ui/field.tsx';
import { Notice } from '#ui/notice.tsx';
import { useTranslation } from '#ui/translate.ts';
import { StreamsOnDetour } from '#flows/copy-risk-notices.tsx';
import { nameOfCopy, useCopiesOf } from '#flows/plan/dependents.ts';
import { PlanRefusal } from '#flows/plan/plan-answer.tsx';
import type { PlanTarget } from '#flows/plan/plan-drawer.tsx';
import { PlanLayout } from '#flows/plan/plan-layout.tsx';
import { ReplaceInstead } from '#flows/replacement/replace-instead.tsx';
import { RunDialog, type RunDialogProps } from '#flows/run-dialog.tsx';
import { RunNotice } from '#flows/run-notice.tsx';
import { useTypedName } from '#flows/use-typed-name.tsx';
import { VerifyFirst } from '#flows/verification/verify-first.tsx';
import { LeftOut, StreamSteps } from './bulk-rows.tsx';
import { describeBulk, detailOf, nameStreams, summaryOfBulk } from './bulk-text.ts';
import { holdersOf } from './holders.ts';
import { streamsToRetry, useBulkPlans, type BulkOrder } from './use-bulk-plans.ts';

export interface BulkDialogProps {
  readonly initial: BulkAction;
  readonly streams: readonly StreamModel[];
  /** The run that has left these streams. */
  readonly resumes?: string;
  readonly onClose: () => void;
}

const sizes = Array.from({ length: maxStreamReplicas }, (_, at) => ({
  value: String(at + 1),
  label: `R${String(at + 1)}`,
}));

/**
 * One plan and one confirmation for many streams. They then run until the first problem.
 * A retry is a new plan for those that are left, to be confirmed again.
 */
export function BulkDialog({ initial, streams, resumes, onClose }: BulkDialogProps) {
  const { t } = useTranslation();
  const [order, setOrder] = useState<BulkOrder>({ action: initial, streams });
  const { id, run, start, reset, dialog } = useSequence();
  const { action } = order;
  const planned = useBulkPlans(order);
  const isPlanned = planned.length === order.streams.length;
  const allowed = planned.flatMap(({ stream, answer }) =>
    answer.ok && answer.value.permit.kind === 'allowed' ? [{ stream, plan: answer.value }] : [],
  );
  const inaccessible = planned.flatMap(({ stream, answer }) =>
    answer.ok && answer.value.permit.kind === 'refused' && lacksAccess(answer.value.permit.reason)
      ? [stream.account]
      : [],
  );
  const confirmed = allowed.map(({ stream, plan: { basis, removes, seen } }) => ({
    stream: stream.key,
    basis,
    ...(removes && { removes }),
    ...(seen && { seen }),
  }));
  const count = allowed.length;
  const done = new Set(
    allowed.flatMap(({ stream }, at) => (run?.states[at] && isStepDone(run.states[at]) ? [stream] : [])),
  );
  const left = streamsToRetry(planned, done);
  const plans = allowed.map(({ plan }) => plan);
  const copies = useCopiesOf(action.kind === 'streamDelete' ? allowed.map(({ stream }) => stream.key) : []);
  const text = describeBulk(t, action, plans, copies.map(nameOfCopy));
  const wanted = bulkConfirmation(action, count);
  const isReady = run === null && isPlanned && count > 0;
  const typed = useTypedName(wanted ?? '');
  const planAgain = (change: Partial<BulkOrder>) => {
    reset();
    typed.clear();
    setOrder({ ...order, ...change });
  };
  const startButton: RunDialogProps['start'] = {
    children: t(`bulk:start.${action.kind}`, { count }),
    ...(wanted !== null && { look: 'danger', isDestructive: true, refused: typed.refused }),
    question: () => ({
      action: action.kind,
      summary: joinSentences([
        ...summaryOfBulk(text),
        nameStreams(
          t,
          allowed.map(({ stream }) => stream),
        ),
      ]),
    }),
    onConfirm: () => void start('startBulk', { action, streams: confirmed, resumes: id ?? resumes ?? null }),
  };

  function again(): RunDialogProps['again'] {
    if (run === null)
      return isPlanned && count < planned.length
        ? { label: t('bulk:checkAgain'), isNext: count === 0, plan: () => planAgain({}) }
        : null;
    if (run.trouble || left.length === 0) return null;
    return { label: t('bulk:retry', { count: left.length }), isNext: true, plan: () => planAgain({ streams: left }) };
  }

  return (
    <RunDialog
      manual="manyStreams"
      {...dialog}
      target={targetOfStreams(streams)}
      title={t(`bulk:title.${action.kind}`, detailOf(action))}
      start={isReady ? startButton : null}
      again={again()}
      onClose={onClose}
    >
      <div className="flex flex-col gap-4" data-testid="bulk-plan">
        {run === null && (
          <PlanLayout
            text={isReady ? text : null}
            answer={
              isPlanned ? (
                count === 0 && inaccessible.length === 0 && <PlanRefusal reason={t('bulk:nothing')} announce />
              ) : (
                <p role="status">{t('bulk:planning', { done: planned.length, of: order.streams.length })}</p>
              )
            }
            choices={
              <>
                {action.kind === 'streamScale' && (
                  <Select
                    label={t('streams:replicaCount')}
                    value={String(action.replicas)}
                    options={sizes}
                    onValue={(size) => planAgain({ action: { ...action, replicas: Number(size) } })}
                  />
                )}
                {action.kind === 'streamMove' && (
                  <Select
                    label={t('bulk:moveOff')}
                    value={action.server}
                    options={holdersOf(streams, isResponding).map((value) => ({ value, label: literal(value) }))}
                    onValue={(server) => planAgain({ action: { ...action, server } })}
                  />
                )}
              </>
            }
            subject={
              isPlanned && (
                <>
                  <MissingAccess accounts={inaccessible} onConnected={() => planAgain({})} />
                  <StreamsOnDetour
                    streams={allowed.flatMap(({ stream, plan: { detour } }) => (detour ? [stream] : []))}
                  />
                  <LeftOut planned={planned} />
                  {count < planned.length && action.kind === 'streamPeerRemove' && (
                    <ReplaceInstead server={action.server} />
                  )}
                </>
              )
            }
            confirmation={isReady && wanted !== null && typed.field}
            folds={isReady && <VerifyFirst plans={plans} />}
          />
        )}
        {run?.ended === false && !run.trouble && (
          <p role="status">{t('bulk:running', { done: done.size, of: count })}</p>
        )}
        <RunNotice run={run} />
        {run?.ended === true && !run.trouble && (
          <Notice
            tone={done.size === count ? 'ok' : 'warn'}
            title={t(done.size === count ? 'bulk:done' : 'bulk:stopped', { done: done.size, of: count })}
            announce
          />
        )}
        {run !== null && <LeftOut planned={planned} />}
        {isPlanned && <StreamSteps steps={allowed} states={run?.states ?? []} />}
      </div>
    </RunDialog>
  );
}

/** What they all share. Each row names the rest. */
function targetOfStreams([first, ...others]: readonly StreamModel[]): PlanTarget {
  if (first === undefined) return {};
  return {
    ...(others.every(({ account }) => account === first.account) && { account: first.account }),
    ...(others.every(({ domain }) => domain === first.domain) && { domain: first.domain }),
  };
}
