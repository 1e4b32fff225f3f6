import { useState } from 'react';
import { phaseOfRun } from '#domain/runs/run.ts';
import { useRuns } from '#state/actions/use-runs.ts';
import { useStaleness } from '#state/engine/use-engine-state.ts';
import { lazyComponent } from '#ui/lazy-component.tsx';
import { Mark } from '#ui/mark.tsx';
import { useTranslation } from '#ui/translate.ts';
import { loadPageMessages } from '#app/i18n/start.ts';

const RunsDialog = lazyComponent(
  async () => (await Promise.all([import('./runs-dialog.tsx'), loadPageMessages()]))[0].RunsDialog,
);

/** Shown on every screen while there is long-running work, whoever has started it. */
export function RunsButton() {
  const { t } = useTranslation();
  const [isOpen, setOpen] = useState(false);
  const isStale = useStaleness() === 'engine';
  const runs = useRuns().filter(({ state }) => state !== 'replaced');
  const unfinished = runs.filter((run) => phaseOfRun(run) !== 'over');
  const isHeld = unfinished.some((run) => phaseOfRun(run) === 'idle' && run.state !== 'waiting');
  return (
    <>
      {runs.length > 0 && (
        <button
          type="button"
          aria-haspopup="dialog"
          data-testid="runs"
          onClick={() => setOpen(true)}
          className="flex h-7 items-center gap-2 rounded-control px-2 text-text-2 hover:bg-raised"
        >
          {unfinished.length > 0 && <Mark tone={isStale ? 'unknown' : isHeld ? 'warn' : 'busy'} />}
          {t('shell:runs', { count: unfinished.length })}
        </button>
      )}
      {isOpen && <RunsDialog runs={runs} isStale={isStale} onClose={() => setOpen(false)} />}
    </>
  );
}
