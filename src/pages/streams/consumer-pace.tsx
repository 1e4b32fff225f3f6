import type { ConsumerModel } from '#domain/cluster/model/cluster-model.ts';
import type { ConsumerRow } from '#domain/cluster/trends/consumer-row.ts';
import { useFindingsOf } from '#state/cluster/use-incidents.ts';
import { useStream } from '#state/cluster/use-streams.ts';
import { useTrend } from '#state/cluster/use-trends.ts';
import { describeFinding } from '#text/findings/finding-text.ts';
import { useTranslation } from '#ui/translate.ts';
import { describePace } from './pace-text.ts';

interface ConsumerPaceProps {
  readonly consumer: ConsumerModel;
  /** `null` while it loads. */
  readonly row: ConsumerRow | null;
}

/** The answer to "is it keeping up?". It keeps its two lines while it loads, so that the page does not move. */
export function ConsumerPace({ consumer, row }: ConsumerPaceProps) {
  const { t } = useTranslation();
  const stream = useStream(consumer.stream) ?? null;
  const history = useTrend('consumer', consumer.key, 'hour');
  const pace = row && describePace(t, { consumer, row, history, stream });
  // It may keep pace with new messages while an incident says that one of them is stuck.
  const [finding] = useFindingsOf({ kind: 'consumer', consumer: consumer.key });
  const isKeepingUp = row?.drain.kind === 'keepingUp' || row?.drain.kind === 'empty';
  const verdict = finding && isKeepingUp ? describeFinding(t, finding).title : pace?.verdict;
  return (
    <div data-testid="consumer-pace" data-state={row?.drain.kind}>
      <p className="type-lead min-h-lh">
        <span className="font-medium">{verdict}</span>
      </p>
      <p className="min-h-lh max-w-4xl text-text-2">{pace?.detail}</p>
    </div>
  );
}
