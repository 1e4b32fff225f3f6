import { useState } from 'react';
import { streamPlace } from '#domain/base/ids.ts';
import type { HandoverTask } from '#domain/handovers/handover.ts';
import { useStream } from '#state/cluster/use-streams.ts';
import { useEngine } from '#state/engine/engine-context.tsx';
import { handoverOf, useHandovers } from '#state/handovers/use-handovers.ts';
import { fullName } from '#text/name-label.ts';
import { Button } from '#ui/button.tsx';
import { Notice } from '#ui/notice.tsx';
import { Skeleton } from '#ui/skeleton.tsx';
import { useTranslation } from '#ui/translate.ts';
import { handoverSection } from '#flows/plan/manual-section.ts';
import { PlanDrawer } from '#flows/plan/plan-drawer.tsx';
import { PlanDialog } from './plan-dialog.tsx';
import { ProgressDialog } from './progress-dialog.tsx';

export interface HandoverDialogProps {
  /** With an id, that handover is shown, even if it has ended. */
  readonly task: HandoverTask & { readonly id?: string };
  readonly onClose: () => void;
}

/** Plans a conversion, a failover or an origin's return, and then follows it. One that is under way is shown at once. */
export function HandoverDialog({ task, onClose }: HandoverDialogProps) {
  const { t } = useTranslation();
  const isServed = useEngine().home !== 'worker';
  const { handovers, loaded } = useHandovers();
  const stream = useStream(task.stream);
  const [followed, follow] = useState(task.id);
  const [isPlanningAnew, planAnew] = useState(false);
  const underWay = followed === undefined && !isPlanningAnew ? handoverOf(handovers, task.stream) : undefined;
  if (underWay !== undefined) follow(underWay.id);
  const handover = handovers.find(({ id }) => id === followed);
  const title = t(`runs:title.${handover?.kind ?? task.kind}`, {
    name: fullName(streamPlace((handover ?? task).stream).name),
  });
  const onPlanAnew = () => {
    planAnew(true);
    follow(undefined);
  };
  if (handover) return <ProgressDialog title={title} handover={handover} onPlanAnew={onPlanAnew} onClose={onClose} />;
  if (isServed && loaded && followed === undefined && stream)
    return <PlanDialog title={title} kind={task.kind} stream={stream} onStarted={follow} onClose={onClose} />;
  const close = <Button onClick={onClose}>{t('actions:close')}</Button>;
  return (
    <PlanDrawer
      manual={handoverSection(task)}
      target={{ stream: task.stream }}
      title={title}
      onClose={onClose}
      actions={close}
    >
      {!isServed ? (
        <Notice tone="warn" title={t('handovers:needsService.title')}>
          {t('handovers:needsService.body')}
        </Notice>
      ) : loaded && stream === null && followed === undefined ? (
        <Notice tone="warn" title={t('streams:unknown')} />
      ) : (
        <Skeleton label={t('ui:loading')} lines={6} />
      )}
    </PlanDrawer>
  );
}
