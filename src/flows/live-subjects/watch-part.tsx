import { Download, Pause, Play } from 'lucide-react';
import { useDeferredValue, useMemo, useState, type SubmitEvent } from 'react';
import type { DurationMs } from '#domain/base/time.ts';
import { maxWatchDuration } from '#domain/live-subjects/watch.ts';
import { watchLines } from '#domain/live-subjects/watch-file.ts';
import { filterWatched } from '#domain/live-subjects/watch-list.ts';
import type { SubjectWatchControl, SubjectWatchState } from '#state/live-subjects/use-subject-watch.ts';
import { formatDuration } from '#text/format.ts';
import { Button } from '#ui/button.tsx';
import { Select } from '#ui/field.tsx';
import { FilterField } from '#ui/filter-field.tsx';
import { Notice } from '#ui/notice.tsx';
import { saveFile } from '#ui/save-file.ts';
import { useTranslation } from '#ui/translate.ts';
import { TargetFields, targetRefusal, type SubjectTarget } from './target-fields.tsx';
import { WatchPanes, type WatchSelection } from './watch-panes.tsx';
import { WatchCountsLine, WatchStatus } from './watch-status.tsx';

const usualDuration: DurationMs = 5 * 60_000;
const durations = [60_000, usualDuration, maxWatchDuration];

interface WatchPartProps extends WatchSelection {
  readonly target: SubjectTarget;
  readonly control: SubjectWatchControl;
}

/** Starts and stops a watch, and shows what it has received. */
export function WatchPart({ target, control, ...selection }: WatchPartProps) {
  const { t } = useTranslation();
  const { watch, isRunning } = control;
  const [duration, setDuration] = useState(watch?.args.duration ?? usualDuration);
  const { account, subject } = target;
  const refused = targetRefusal(t, target, 'subscribe');
  const isSame = isRunning && watch?.args.account === account && watch.args.subject === subject;
  const start = (event: SubmitEvent) => {
    event.preventDefault();
    if (refused !== undefined || isSame) return;
    target.onUse();
    control.start({ account, subject, duration });
  };
  return (
    <>
      <form noValidate className="flex flex-wrap items-start gap-x-3 gap-y-2" onSubmit={start}>
        <TargetFields target={target} use="subscribe" />
        <Select
          label={t('live-subjects:watch.duration')}
          value={String(duration)}
          options={durations.map((ms) => ({ value: String(ms), label: formatDuration(ms) }))}
          disabled={isSame}
          onValue={(ms) => setDuration(Number(ms))}
        />
        <div className="flex gap-2 pt-5">
          {isRunning && !isSame && (
            <Button type="submit" look="primary" className="h-8" refused={refused}>
              {t('live-subjects:watch.instead')}
            </Button>
          )}
          {/* One button starts and stops, so that it keeps the focus. */}
          <Button
            type={isRunning ? 'button' : 'submit'}
            look={isRunning ? 'normal' : 'primary'}
            className="h-8"
            refused={isRunning ? undefined : refused}
            onClick={isRunning ? control.stop : undefined}
          >
            {t(isRunning ? 'live-subjects:watch.stop' : 'live-subjects:watch.start')}
          </Button>
        </div>
      </form>
      {watch === null ? (
        <Notice tone="warn" title={t('live-subjects:watch.hides')}>
          {t('live-subjects:watch.hidesBody')}
        </Notice>
      ) : (
        <Received watch={watch} control={control} {...selection} />
      )}
    </>
  );
}

interface ReceivedProps extends Omit<WatchPartProps, 'target'> {
  readonly watch: SubjectWatchState;
}

function Received({ watch, control, ...selection }: ReceivedProps) {
  const { t } = useTranslation();
  const [filter, setFilter] = useState('');
  const isPaused = watch.paused !== null;
  // Typing and clicking come before the next rows.
  const list = useDeferredValue(watch.paused ?? watch.list);
  const shown = useMemo(() => filterWatched(list.messages, filter), [list.messages, filter]);
  const save = () => saveFile(new Blob(watchLines(watch.args.subject, list, shown)), 'watch.jsonl');
  return (
    <>
      <WatchStatus watch={watch} />
      <div className="flex flex-wrap items-center gap-2">
        <FilterField label={t('live-subjects:watch.filter')} value={filter} onValue={setFilter} />
        {(control.isRunning || isPaused) && (
          <Button onClick={() => control.setPaused(!isPaused)}>
            {isPaused ? <Play size={14} aria-hidden /> : <Pause size={14} aria-hidden />}
            {t(isPaused ? 'live-subjects:watch.resume' : 'live-subjects:watch.pause')}
          </Button>
        )}
        <Button disabled={shown.length === 0} onClick={save}>
          <Download size={14} aria-hidden />
          {t('live-subjects:watch.save')}
        </Button>
        <WatchCountsLine
          list={list}
          shown={shown.length}
          later={isPaused ? watch.list.received - list.received : null}
        />
      </div>
      <WatchPanes
        account={watch.args.account}
        list={list}
        shown={shown}
        isRunning={control.isRunning}
        onHold={() => control.isRunning && !isPaused && control.setPaused(true)}
        {...selection}
      />
    </>
  );
}
