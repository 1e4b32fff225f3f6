import { useState } from 'react';
import { phaseOfRun, type Run } from '#domain/runs/run.ts';
import { useFlows } from '#state/flows.tsx';
import { Dialog } from '#ui/dialog.tsx';
import { Notice } from '#ui/notice.tsx';
import { useTranslation } from '#ui/translate.ts';
import { RunItem } from './run-item.tsx';

interface RunsDialogProps {
  readonly runs: readonly Run[];
  readonly isStale: boolean;
  readonly onClose: () => void;
}

/** Lists the runs: the unfinished ones first, then the latest. */
export function RunsDialog({ runs, isStale, onClose }: RunsDialogProps) {
  const { t } = useTranslation();
  const { ResumeRun } = useFlows();
  const [resumed, setResumed] = useState<Run | null>(null);
  if (resumed && ResumeRun) return <ResumeRun run={resumed} onClose={onClose} />;
  const rank = (run: Run) => Number(phaseOfRun(run) === 'over');
  return (
    <Dialog place="drawer" title={t('shell:runs', { count: 0 })} closeLabel={t('ui:close')} onClose={onClose}>
      {isStale && <Notice tone="unknown" title={t('runs:stale')} announce />}
      {runs.length === 0 && <p className="text-text-2">{t('runs:none')}</p>}
      <ul className="divide-y divide-line">
        {runs
          .toSorted((a, b) => rank(a) - rank(b) || b.startedAt - a.startedAt)
          .map((run) => (
            <RunItem key={run.id} run={run} isStale={isStale} onResume={() => setResumed(run)} onLeave={onClose} />
          ))}
      </ul>
    </Dialog>
  );
}
