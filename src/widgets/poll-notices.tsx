import type { Polled, ServerPoll } from '../domain/cluster/model/server-poll';
import { literal } from '../text/literal';
import { formatClock, formatList } from '../text/locale';
import { Notice } from '../ui/notice';
import { useTranslation } from '../ui/translate';

/** Says that a poll's result is out of date, or which servers it lacks. */
export function PollNotices({ poll: { value, failure } }: { readonly poll: Polled<ServerPoll> }) {
  const { t } = useTranslation();
  if (value === null) return null;
  if (failure !== null)
    return <Notice tone="unknown" title={t('clients:poll.stale', { time: formatClock(value.at) })} />;
  if (value.unresponsive.length === 0) return null;
  const servers = formatList(value.unresponsive.map(literal));
  return <Notice tone="unknown" title={t('clients:poll.partial', { servers, count: value.unresponsive.length })} />;
}
