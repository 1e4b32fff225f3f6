import { useState } from 'react';
import { streamPlace } from '../../domain/base/ids';
import type { HandoverTask } from '../../domain/handovers/handover';
import { useStream } from '../../state/cluster/use-streams';
import { useEngine } from '../../state/engine/engine-context';
import { handoverOf, useHandovers } from '../../state/handovers/use-handovers';
import { fullName } from '../../text/name-label';
import { Button } from '../../ui/button';
import { Dialog } from '../../ui/dialog';
import { Notice } from '../../ui/notice';
import { Skeleton } from '../../ui/skeleton';
import { useTranslation } from '../../ui/translate';
import { PlanDialog } from './plan-dialog';
import { ProgressDialog } from './progress-dialog';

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
    <Dialog place="drawer" title={title} closeLabel={t('actions:close')} onClose={onClose} actions={close}>
      {!isServed ? (
        <Notice tone="warn" title={t('handovers:needsService.title')}>
          {t('handovers:needsService.body')}
        </Notice>
      ) : loaded && stream === null && followed === undefined ? (
        <Notice tone="warn" title={t('streams:unknown')} />
      ) : (
        <Skeleton label={t('ui:loading')} lines={6} />
      )}
    </Dialog>
  );
}
