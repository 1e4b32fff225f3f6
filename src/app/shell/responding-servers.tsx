import type { RoundModel } from '../../domain/cluster/model/cluster-model';
import type { Undecodable } from '../../domain/replies/observation';
import { useStaleness } from '../../state/use-engine-state';
import { useCluster } from '../../state/use-rows';
import { Chip } from '../../ui/chip';
import { formatList } from '../../ui/locale';
import { Tooltip } from '../../ui/tooltip';
import { useTranslation } from '../../ui/translate';
import { formatCount } from '../../widgets/format';
import { literal, shorten } from '../../widgets/literal';
import { recentUndecodable } from './undecodable-replies';

/** Maximum number of undecodable responses listed in detail. */
const maxUndecodableShown = 3;

/**
 * Shows how much of the cluster the model covers: how many servers responded, the names of those that did not, and how
 * many responses could not be decoded.
 */
export function RespondingServers() {
  const { t } = useTranslation();
  const cluster = useCluster();
  const staleness = useStaleness();
  const round = latest(cluster?.rounds ?? []);
  if (round === null) return null;
  const unread = recentUndecodable(cluster?.rounds ?? [], round.endedAt);
  const all = round.unresponsive.length === 0 && round.answered.length >= round.expected;
  const unknown = staleness !== null || round.interrupted;
  const tone = unknown ? 'unknown' : all && unread.length === 0 ? 'ok' : 'warn';
  const names = unknown ? '' : formatList(round.unresponsive.map(literal), 'comma');
  const known = all ? t('shell:allResponded') : t('shell:notResponding', { names });
  const tooltipLines = [
    unknown ? t('shell:respondingUnknown') : known,
    ...unread.slice(0, maxUndecodableShown).map((reply) => t('shell:unreadReply', undecodableParams(reply))),
  ];
  return (
    <Tooltip text={tooltipLines.join('\n')}>
      <span
        data-testid="answered"
        data-state={tone}
        data-unread={unread.length}
        data-as-of={round.endedAt}
        // The narrowest header has no room for both, and the connection's state already says that nothing is known.
        className={staleness === null ? 'inline-flex' : 'inline-flex max-[24rem]:hidden'}
      >
        <Chip tone={tone}>
          <span className="text-text-2">
            {t('shell:responding', { have: formatCount(unknown ? null : round.answered.length), of: round.expected })}
          </span>
          {!all && names !== '' && <span className="hidden max-w-48 truncate lg:inline">{names}</span>}
          {unread.length > 0 && <span className="hidden sm:inline">{t('shell:unread', { count: unread.length })}</span>}
        </Chip>
      </span>
    </Tooltip>
  );
}

function undecodableParams({ what, server, reason }: Undecodable) {
  return { what, server: literal(server ?? '?'), reason: shorten(literal(reason), 120) };
}

/**
 * Prefers the liveness poll, which queries all servers every two seconds. Before its first round, any other poll will
 * do.
 */
function latest(rounds: readonly RoundModel[]): RoundModel | null {
  return rounds.find((round) => round.request === 'liveness') ?? rounds[0] ?? null;
}
