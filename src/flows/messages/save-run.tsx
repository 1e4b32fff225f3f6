import { X } from 'lucide-react';
import { useEffect, useEffectEvent } from 'react';
import {
  isCompleteFile,
  maxSavedBytes,
  removedBeforeSaving,
  summaryLine,
  type SavedSearch,
} from '#domain/messages/reading/message-lines.ts';
import type { LinesStep, RangeArgs } from '#domain/messages/reading/message-search.ts';
import { streamPlace } from '#domain/base/ids.ts';
import { useRunAccountQuery } from '#state/account/use-account-query.ts';
import { beginWork } from '#state/actions/work-in-progress.ts';
import { formatBytes } from '#text/format.ts';
import { literal } from '#text/literal.ts';
import { Button, IconButton } from '#ui/button.tsx';
import { saveFile } from '#ui/save-file.ts';
import { useTranslation } from '#ui/translate.ts';
import { RunStatus } from './run-status.tsx';
import { useRangeRun } from './use-range-run.ts';

export interface SaveRequest {
  readonly range: RangeArgs;
  /** `null`: every message of the range. */
  readonly search: SavedSearch | null;
}

/** Saves messages as JSON lines. A complete file is saved at once, an incomplete one only on request. */
export function SaveRun({ range, search, onClose }: SaveRequest & { readonly onClose: () => void }) {
  const { t } = useTranslation();
  const ask = useRunAccountQuery();
  const { name } = streamPlace(range.stream);
  // Each step's lines go into a Blob, which the browser may keep on disk.
  const run = useRangeRun<LinesStep, Blob>(() => ({
    range,
    nothing: new Blob(),
    step: (from, _, signal) => ask('messageLines', { ...range, from, only: search?.sequences ?? null }, signal),
    merge: (file, { lines }) => new Blob([file, ...lines]),
    isFull: (file) => file.size >= maxSavedBytes,
  }));
  const selection = { ...range, stream: name, search };
  const isComplete = isCompleteFile(selection, run.progress);
  const isRunning = run.state === 'running';
  const save = () => {
    const parts = [
      name,
      range.from,
      range.to,
      ...(search === null ? [] : ['matches']),
      ...(isComplete ? [] : ['incomplete']),
    ];
    saveFile(new Blob([run.found, summaryLine(selection, run.progress)]), `${parts.join('-')}.jsonl`);
  };
  const onComplete = useEffectEvent(save);
  useEffect(() => {
    if (isComplete) onComplete();
  }, [isComplete]);
  useEffect(() => (isRunning ? beginWork({ kind: 'download', name, account: null }) : undefined), [isRunning, name]);
  const removed = removedBeforeSaving(selection, run.progress);
  const phase = isRunning ? 'running' : isComplete ? 'complete' : 'incomplete';
  return (
    <RunStatus
      testId="save-status"
      range={range}
      run={run}
      title={t(`messages:save.${phase}`)}
      notes={range.filter === '' ? [] : [t('messages:run.filter', { filter: literal(range.filter) })]}
      warnings={[
        ...(run.state === 'full' ? [t('messages:save.full', { limit: formatBytes(maxSavedBytes) })] : []),
        ...(removed > 0 ? [t('messages:run.expired', { count: removed })] : []),
        ...(search?.isComplete === false ? [t('messages:save.partialSearch')] : []),
      ]}
    >
      {!isRunning && (
        <Button size="small" onClick={save}>
          {t(isComplete ? 'messages:save.again' : 'messages:save.anyway')}
        </Button>
      )}
      {!isRunning && (
        <IconButton label={t('ui:close')} onClick={onClose}>
          <X size={14} aria-hidden />
        </IconButton>
      )}
    </RunStatus>
  );
}
