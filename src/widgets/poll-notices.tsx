import { serverPollPeriod, type Polled, type ServerPoll } from '#domain/cluster/model/server-poll.ts';
import { formatDuration } from '#text/format.ts';
import { literal } from '#text/literal.ts';
import { formatClock, formatList } from '#text/locale.ts';
import { Notice } from '#ui/notice.tsx';
import { useTranslation } from '#ui/translate.ts';

/** Says that a poll's result is out of date or rarely renewed, and which servers it lacks. */
export function PollNotices({ poll: { value, failure } }: { readonly poll: Polled<ServerPoll> }) {
  const { t } = useTranslation();
  if (value === null) return null;
  if (failure !== null)
    return <Notice tone="unknown" title={t('clients:poll.stale', { time: formatClock(value.at) })} />;
  const { unresponsive, period } = value;
  const servers = formatList(unresponsive.map(literal));
  return (
    <>
      {unresponsive.length > 0 && (
        <Notice tone="unknown" title={t('clients:poll.partial', { servers, count: unresponsive.length })} />
      )}
      {period !== undefined && period > 2 * serverPollPeriod && (
        <Notice
          tone="unknown"
          title={t('clients:poll.paced', { period: formatDuration(period), time: formatClock(value.at) })}
        />
      )}
    </>
  );
}
