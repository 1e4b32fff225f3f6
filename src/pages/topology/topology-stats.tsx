import type { HealthMark as MarkValue } from '#domain/cluster/model/cluster-model.ts';
import { worstMark } from '#domain/cluster/model/marks.ts';
import { isUp, linkTallyOf, type LinkTally } from '#domain/cluster/topology/tally.ts';
import type { LinkKind, TopologyModel } from '#domain/cluster/topology/topology-model.ts';
import { useRows } from '#state/engine/use-topic.ts';
import { formatCount } from '#text/format.ts';
import { literal } from '#text/literal.ts';
import { formatList, joinSentences } from '#text/locale.ts';
import { StatRow } from '#ui/key-values.tsx';
import { Mark } from '#ui/mark.tsx';
import { toneText } from '#ui/tone.ts';
import { useTranslation } from '#ui/translate.ts';
import { formatRtt } from '#widgets/topology/link-text.ts';

/** Summarises whether all expected links are up, in one sentence and as counts. */
export function TopologyStats({ topology }: { readonly topology: TopologyModel }) {
  const { t } = useTranslation();
  const { servers, links } = topology;
  const all = linkTallyOf(links);
  const of = (kind: LinkKind) => linkTallyOf(links.filter((link) => link.kind === kind));
  const known = servers.filter(({ presence }) => presence !== null);
  const reporting = known.filter(({ asOf }) => asOf !== null);
  const routes = of('route');
  const share = (tally: LinkTally) =>
    tally.of === 0 ? formatCount(0) : t('topology:ofCount', { have: formatCount(tally.up), of: formatCount(tally.of) });
  return (
    <>
      <Headline topology={topology} tally={all} />
      <StatRow
        items={[
          { label: t('topology:routes'), value: <span data-testid="routes-up">{share(routes)}</span> },
          { label: t('topology:gateways'), value: share(of('gateway')) },
          { label: t('topology:leafs'), value: share(of('leaf')) },
          { label: t('topology:connections'), value: formatCount(all.connections) },
          { label: t('topology:medianRtt'), value: formatRtt(routes.rtt ?? all.rtt) },
          { label: t('topology:maxRtt'), value: formatRtt(all.slowest) },
          {
            label: t('topology:reporting'),
            value: t('topology:ofCount', { have: reporting.length, of: known.length }),
          },
        ]}
      />
    </>
  );
}

function Headline({ topology, tally }: { readonly topology: TopologyModel; readonly tally: LinkTally }) {
  const { t } = useTranslation();
  const { servers, links } = topology;
  // A remote that has never connected is no link in the drawing. Only the rules know the servers' configuration.
  const withoutHub = useRows('incidents')
    .rows.flatMap(({ findings }) => findings)
    .filter(({ code, phase }) => code === 'leafRemoteDown' && phase === 'open').length;
  const marks = [...links, ...servers.filter(({ presence }) => presence !== null)].map((one) => one.mark);
  const mark: MarkValue = worstMark(withoutHub > 0 ? [...marks, 'warn'] : marks, 'unknown');
  const { missing, oneWay, ended } = tally.states;
  const unknown = links.filter((link) => !isUp(link) && !['missing', 'oneWay', 'ended'].includes(link.state)).length;
  const parts = [
    missing > 0 && t('topology:headline.missing', { count: missing }),
    withoutHub > 0 && t('topology:headline.withoutHub', { count: withoutHub }),
    ended > 0 && t('topology:headline.ended', { count: ended }),
    oneWay > 0 && t('topology:headline.oneWay', { count: oneWay }),
    tally.outliers > 0 && t('topology:headline.slow', { count: tally.outliers }),
    unknown > 0 && t('topology:headline.unknown', { count: unknown }),
  ].filter((part) => part !== false);
  const notResponding = servers.filter(
    ({ presence }) => presence?.kind === 'silent' || presence?.kind === 'neverHeard',
  );
  const unreported = servers.filter(({ presence, asOf }) => presence?.kind === 'answering' && asOf === null);
  const valuesOf = (some: typeof servers) => {
    const shown = some.slice(0, 8).map(({ name }) => literal(name));
    const names =
      some.length > 8 ? formatList([...shown, `+${formatCount(some.length - 8)}`], 'comma') : formatList(shown);
    return { count: some.length, names };
  };
  return (
    <div data-testid="topology-headline" data-state={mark} data-missing={missing} data-one-way={oneWay}>
      <p className={`type-lead flex items-baseline gap-2 ${mark === 'ok' ? '' : toneText[mark]}`}>
        <Mark tone={mark} label={t(`model:mark.${mark}`)} />
        {parts.length > 0
          ? joinSentences(parts)
          : t(links.length === 0 ? 'topology:headline.alone' : 'topology:headline.allUp')}
      </p>
      {notResponding.length > 0 && (
        <p className="text-text-2">{t('topology:notResponding', valuesOf(notResponding))}</p>
      )}
      {unreported.length > 0 && <p className="text-text-2">{t('topology:notReported', valuesOf(unreported))}</p>}
    </div>
  );
}
