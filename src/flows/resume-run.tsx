import { ResendDialog } from './failures/resend-dialog';
import { compareStreams } from '../domain/cluster/model/stream-order';
import { isBulk, isHandover, isStepDone, phaseOfRun, type Run } from '../domain/runs/run';
import { useStreams } from '../state/cluster/use-streams';
import { useRows } from '../state/engine/use-topic';
import { BulkDialog } from './bulk/bulk-dialog';
import { HandoverDialog } from './handovers/handover-dialog';
import { LeadersDialog } from './leaders/leaders-dialog';
import { SpreadDialog } from './spread/spread-dialog';
import { VerifyDialog } from './verification/verify-dialog';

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
  const left = new Set(
    steps.rows.map(({ command, state }) => !isStepDone(state) && 'stream' in command && command.stream),
  );
  const chosen = streams.rows.filter(({ key }) => left.has(key)).sort(compareStreams);
  return <BulkDialog initial={task} streams={chosen} resumes={id} onClose={onClose} />;
}
