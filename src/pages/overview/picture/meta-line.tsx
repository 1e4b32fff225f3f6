import type { LeaderSpan } from '#domain/cluster/meta/leader-history.ts';
import type { MetaGroup } from '#domain/cluster/model/cluster-model.ts';
import { useLeaderships } from '#state/cluster/use-periods.ts';
import { useFlows } from '#state/flows.tsx';
import { useClusterKey } from '#state/use-page-search.ts';
import { formatDuration } from '#text/format.ts';
import { literal } from '#text/literal.ts';
import { joinFacts } from '#text/locale.ts';
import { fullName } from '#text/name-label.ts';
import { paths } from '#text/paths.ts';
import { useTranslation } from '#ui/translate.ts';
import { useNow } from '#ui/use-now.ts';
import { formatWhen } from '#widgets/days.tsx';
import { MetaLeader } from '#widgets/meta/leader.tsx';
import { ActionsPopover } from './actions-popover.tsx';

/** A meta group's leader, its quorum and its latest election. */
export function MetaLine({ meta }: { readonly meta: MetaGroup }) {
  const { t } = useTranslation();
  const key = useClusterKey();
  const { MetaActions } = useFlows();
  const spans = useLeaderships().rows.find(({ domain }) => domain === meta.domain)?.spans ?? [];
  return (
    <div className="flex items-start gap-3 px-1">
      <div className="flex min-w-0 flex-1 flex-wrap items-center justify-between gap-x-3">
        <a
          href={paths.meta(key)}
          className="flex min-h-6 flex-wrap items-center gap-x-3 text-text-2 *:justify-start hover:underline"
        >
          {joinFacts([t('meta:title'), literal(meta.domain)])}
          <MetaLeader meta={meta} />
        </a>
        <bdi data-testid="latest-election" className="type-small wrap-anywhere text-text-3">
          <LatestChange spans={spans} />
        </bdi>
      </div>
      {MetaActions !== undefined && (
        <ActionsPopover label={t('overview:picture.actionsOnMeta')}>
          <MetaActions meta={meta} />
        </ActionsPopover>
      )}
    </div>
  );
}

/** Describes the last leader change that Conclave saw: `n3 → n1, 4.4 s without a leader`. */
function LatestChange({ spans }: { readonly spans: readonly LeaderSpan[] }) {
  const { t } = useTranslation();
  const now = useNow();
  if (spans.at(-1)?.kind === 'unseen') return t('meta:line.unseen');
  const terms = spans.filter((span) => span.kind === 'reign');
  const [from, to] = [terms.at(-2), terms.at(-1)];
  const noChangeSince = (span?: LeaderSpan) => span && t('meta:line.noChange', { time: formatWhen(span.from, now) });
  if (from === undefined || to === undefined) return noChangeSince(spans[0]);
  // Finding the same leader after a time without monitoring is not a change.
  const wasFound = to.begin === 'seen' && spans[spans.indexOf(to) - 1]?.kind === 'unseen';
  if (wasFound && from.leader.server === to.leader.server) return noChangeSince(to);
  const gap = spans.findLast((span) => span.kind === 'gap' && span.to === to.from);
  const names = { from: nameOf(from), to: nameOf(to) };
  return gap === undefined
    ? t('meta:line.latest', names)
    : t('meta:line.latestAfterGap', { ...names, length: formatDuration(to.from - gap.from) });
}

function nameOf({ leader: { server, peer } }: Extract<LeaderSpan, { kind: 'reign' }>): string {
  return fullName(server ?? peer ?? '?');
}
