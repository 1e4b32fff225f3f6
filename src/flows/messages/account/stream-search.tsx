import { useEffect, useState } from 'react';
import { accountInKey, type StreamKey } from '#domain/base/ids.ts';
import type { Sought } from '#domain/messages/reading/message-search.ts';
import type { SequenceRange } from '#domain/messages/reading/messages.ts';
import { useRunAccountQuery } from '#state/account/use-account-query.ts';
import type { SearchTerms } from '#state/messages/search-terms.ts';
import { useSchemas } from '#state/messages/use-schemas.ts';
import { readRange } from '#flows/messages/read-range.ts';
import { nothingFound, searchTask } from '#flows/messages/search-task.ts';
import { useRangeRun } from '#flows/messages/use-range-run.ts';
import type { StreamFindings } from './findings.ts';
import type { AccountSearch } from './search-params.ts';

interface StreamSearchProps extends Pick<AccountSearch, 'subject' | 'first' | 'last'> {
  readonly stream: StreamKey;
  readonly sought: Sought;
  readonly terms: SearchTerms;
  readonly wanted: number;
  /** `false`: it waits where it is. */
  readonly isOn: boolean;
  readonly onFindings: (findings: StreamFindings) => void;
}

/** Searches one stream while it is mounted, and shows nothing. Another stream needs another instance. */
export function StreamSearch(props: StreamSearchProps) {
  const ask = useRunAccountQuery();
  const { stream, first, last, onFindings } = props;
  const [range, setRange] = useState<SequenceRange | null>(null);
  useEffect(() => {
    const abort = new AbortController();
    void readRange(ask, stream, { first, last }, abort.signal).then((read) => {
      if (abort.signal.aborted) return;
      const unread = { ...nothingFound, stream, messages: 0, bytes: 0, expired: 0 };
      if (!read.ok) onFindings({ ...unread, end: 'failed', failure: read.error });
      else if (read.value.range === null) onFindings({ ...unread, end: 'done', failure: null });
      else setRange(read.value.range);
    });
    return () => abort.abort();
  }, [ask, stream, first, last, onFindings]);
  return range && <RangeSearch {...props} range={range} />;
}

function RangeSearch(props: StreamSearchProps & { readonly range: SequenceRange }) {
  const ask = useRunAccountQuery();
  const { stream, subject, range, isOn, onFindings } = props;
  const { rules } = useSchemas(accountInKey(stream));
  const { state, progress, found, failure, stop, resume } = useRangeRun(() =>
    searchTask(ask, { ...props, rules, range: { ...range, stream, filter: subject } }),
  );
  const isWaiting = state === 'stopped' || state === 'paused';
  useEffect(() => {
    if (isOn && isWaiting) resume();
    else if (!isOn && state === 'running') stop();
  });
  const end = isWaiting || state === 'running' ? null : state;
  useEffect(
    () => onFindings({ ...found, ...progress, stream, end, failure }),
    [onFindings, found, progress, stream, end, failure],
  );
  return null;
}
