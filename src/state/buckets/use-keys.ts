import { useCallback, useEffect, useMemo, useState } from 'react';
import type { KeyRow } from '#domain/buckets/buckets.ts';
import type { StreamKey } from '#domain/base/ids.ts';
import { followJob, type JobView } from '#state/actions/follow-job.ts';
import { KeyBatcher } from './key-batcher.ts';
import { useRunAccountQuery } from '#state/account/use-account-query.ts';

export interface KeyList {
  /** Existing and deleted keys, sorted by name. */
  readonly rows: readonly KeyRow[];
  readonly complete: boolean;
  readonly cut: boolean;
  readonly view: JobView;
}

const noKeys: KeyList = { rows: [], complete: false, cut: false, view: { state: 'idle' } };

/**
 * A bucket's matching keys, kept up to date while shown. `again` restarts an ended watch, and so does a new
 * `incarnation` of the stream.
 */
export function useKeys(
  stream: StreamKey,
  filter: string,
  enabled: boolean,
  incarnation: number,
): KeyList & { readonly again: () => void } {
  const ask = useRunAccountQuery();
  const [turn, setTurn] = useState(0);
  const [list, setList] = useState(noKeys);
  useEffect(() => {
    if (!enabled) return undefined;
    const order = { kind: 'keys', args: { stream, filter } } as const;
    const gathered = new KeyBatcher((keys) => setList((before) => ({ ...before, ...keys })));
    const followed = followJob(ask, order, (view, news) => {
      const report = news?.report;
      if (report?.kind === 'keys') gathered.add(report);
      if (view.state !== 'running') gathered.flush();
      setList((before) => {
        if (view.state === 'starting') return { ...noKeys, view };
        return view.state === 'running' && before.view.state === 'running' ? before : { ...before, view };
      });
    });
    return () => {
      gathered.stop();
      followed.leave();
    };
  }, [ask, stream, filter, enabled, incarnation, turn]);
  const again = useCallback(() => setTurn((before) => before + 1), []);
  return useMemo(() => ({ ...list, again }), [list, again]);
}
