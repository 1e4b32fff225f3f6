import { clsx } from 'clsx';
import type { RoundModel } from '#domain/cluster/model/cluster-model.ts';
import { countUnnamedServers } from '#domain/cluster/model/unnamed-servers.ts';
import type { Undecodable } from '#domain/replies/observation.ts';
import { useCluster } from '#state/cluster/use-rows.ts';
import { useStaleness } from '#state/engine/use-engine-state.ts';
import { formatCount } from '#text/format.ts';
import { literal, shorten } from '#text/literal.ts';
import { formatList } from '#text/locale.ts';
import { Mark } from '#ui/mark.tsx';
import { toneText } from '#ui/tone.ts';
import { Tooltip } from '#ui/tooltip.tsx';
import { useTranslation } from '#ui/translate.ts';
import { Name } from '#widgets/name.tsx';
import { recentUndecodable } from './undecodable-replies.ts';

/** Maximum number of undecodable responses listed in detail. */
const maxUndecodableShown = 3;
/** The tooltip has the others. */
const maxNamesShown = 3;

/**
 * Shows how much of the cluster the model covers: how many servers responded, the names of those that did not, and how
 * many responses could not be decoded.
 */
export function RespondingServers() {
  const { t } = useTranslation();
  const cluster = useCluster();
  const staleness = useStaleness();
  const round = latest(cluster?.rounds ?? []);
  if (cluster === null || round === null) return null;
  const unread = recentUndecodable(cluster.rounds, round.endedAt);
  const have = round.answered.length + round.late.length;
  const expected = Math.max(round.expected, have + round.unresponsive.length + countUnnamedServers(cluster));
  const all = round.unresponsive.length === 0 && have >= expected;
  const unknown = staleness !== null || round.interrupted;
  const late = unknown ? [] : round.late;
  const calm = late.length === 0 ? 'ok' : 'unknown';
  const tone = unknown ? 'unknown' : all && unread.length === 0 ? calm : 'warn';
  const names = unknown ? '' : formatList(round.unresponsive.map(literal), 'comma');
  const missing = [
    ...(names === '' ? [] : [t('shell:notResponding', { names })]),
    ...(!all && names === '' ? [t('shell:notRespondingUnnamed')] : []),
    ...(late.length === 0 ? [] : [t('shell:lateServers', { names: formatList(late.map(literal), 'comma') })]),
  ];
  const known = missing.length === 0 ? [t('shell:allResponded')] : missing;
  const tooltipLines = [
    ...(unknown ? [t('shell:respondingUnknown')] : known),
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
        <span
          className={clsx('flex h-7 items-center gap-1.5 px-1 whitespace-nowrap max-sm:type-small', toneText[tone])}
        >
          {tone !== 'ok' && <Mark tone={tone} size={10} />}
          <span className="text-text-2">
            {t('shell:responding', { have: formatCount(unknown ? null : have), of: expected })}
          </span>
          {!all && names !== '' && (
            <span className="hidden max-w-32 gap-1.5 lg:flex">
              {round.unresponsive.slice(0, maxNamesShown).map((name) => (
                <Name key={name} text={name} among="server" />
              ))}
            </span>
          )}
          {late.length > 0 && <span className="hidden sm:inline">{t('shell:late', { servers: late.length })}</span>}
          {unread.length > 0 && <span className="hidden sm:inline">{t('shell:unread', { count: unread.length })}</span>}
        </span>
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
