import { ResendDialog } from './failures/resend-dialog.tsx';
import { compareStreams } from '#domain/cluster/model/stream-order.ts';
import { isBulk, isHandover, isStepDone, phaseOfRun, type Run, type RunStep } from '#domain/runs/run.ts';
import { useStreams } from '#state/cluster/use-streams.ts';
import { useRows } from '#state/engine/use-topic.ts';
import { BulkDialog } from './bulk/bulk-dialog.tsx';
import { HandoverDialog } from './handovers/handover-dialog.tsx';
import { LeadersDialog } from './leaders/leaders-dialog.tsx';
import { SpreadDialog } from './spread/spread-dialog.tsx';
import { VerifyDialog } from './verification/verify-dialog.tsx';

/** Plans what a run has left anew, to be confirmed again: the streams and the leaders may have changed since. */
export function ResumeRun({ run, onClose }: { readonly run: Run; readonly onClose: () => void }) {
  const { id, task, progress } = run;
  const steps = useRows('runSteps', { run: id });
  const streams = useStreams();
  if (task.kind === 'verification') {
    const from = phaseOfRun(run) === 'idle' ? progress.done : 0;
    return <VerifyDialog streams={task.streams.slice(from)} resumes={id} onClose={onClose} />;
  }
  if (task.kind === 'resend') return <ResendDialog of={{ kind: 'run', run }} onClose={onClose} />;
  if (isHandover(task)) return <HandoverDialog task={{ ...task, id }} onClose={onClose} />;
  if (task.kind === 'leaders') return <LeadersDialog away={task.server} onClose={onClose} />;
  if (task.kind === 'spread') return <SpreadDialog onClose={onClose} />;
  if (!isBulk(task) || !steps.loaded || !streams.loaded) return null;
  // A purge that may have been made is left out, because a second one would take the messages that have come since.
  const mayBePurged = (state: RunStep['state']) =>
    task.kind === 'streamPurge' && state.kind === 'stopped' && state.why.kind === 'interrupted';
  const left = new Set(
    steps.rows.map(
      ({ command, state }) => !isStepDone(state) && !mayBePurged(state) && 'stream' in command && command.stream,
    ),
  );
  const chosen = streams.rows.filter(({ key }) => left.has(key)).sort(compareStreams);
  return <BulkDialog initial={task} streams={chosen} resumes={id} onClose={onClose} />;
}
