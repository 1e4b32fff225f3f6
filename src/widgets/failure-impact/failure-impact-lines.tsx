import type { ReactNode } from 'react';
import {
  exposedToDamage,
  storedTotals,
  type FailureImpact,
  type MetaImpact,
} from '#domain/cluster/failure-impact/failure-impact.ts';
import type { HealthMark as MarkValue, StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { formatBytes, formatCount } from '#text/format.ts';
import { literal } from '#text/literal.ts';
import { joinFacts } from '#text/locale.ts';
import { Mark } from '#ui/mark.tsx';
import { toneText } from '#ui/tone.ts';
import { useTranslation, type Translate } from '#ui/translate.ts';
import { QuorumText } from '#widgets/quorum.tsx';

interface ImpactLine {
  readonly id: string;
  readonly label: string;
  readonly mark: MarkValue;
  readonly texts: string;
  /** What is unaffected, or other details. */
  readonly rest: ReactNode;
}

interface FailureImpactLinesProps {
  readonly consequence: FailureImpact;
  /** Whether the streams are loaded. */
  readonly streamsKnown: boolean;
}

/** Describes the impact of a failure, with one sentence and count for each thing that it can affect. */
export function FailureImpactLines({ consequence, streamsKnown }: FailureImpactLinesProps) {
  const { t } = useTranslation();
  const lines = [
    ...consequence.metas.map((meta) => metaLine(t, meta)),
    ...(streamsKnown
      ? [streamLine(t, consequence), dataLine(t, consequence), consumerLine(t, consequence), leaderLine(t, consequence)]
      : [
          {
            id: 'streams',
            label: t('what-if:streams'),
            mark: 'unknown' as const,
            texts: t('what-if:streamsUnread'),
            rest: null,
          },
        ]),
    connectionLine(t, consequence),
  ];
  return (
    <ul className="flex flex-col">
      {lines.map(({ id, label, mark, texts, rest }) => (
        <li
          key={id}
          data-testid="what-if-line"
          data-line={id}
          data-state={mark}
          className="grid grid-cols-[1rem_minmax(0,1fr)] gap-x-2 border-b border-line px-3 py-1.5 last:border-b-0 @lg:grid-cols-[1rem_7rem_minmax(0,1fr)]"
        >
          <Mark tone={mark} className="mt-1" label={t(`model:mark.${mark}`)} />
          <h3 className="type-label pt-0.5 text-text-3">{label}</h3>
          <div className="col-start-2 text-pretty @lg:col-start-3">
            <span className={mark === 'ok' ? undefined : toneText[mark]}>{texts}</span>
            {rest !== null && <span className="text-text-2"> · {rest}</span>}
          </div>
        </li>
      ))}
    </ul>
  );
}

const metaMarks = { keeps: 'ok', stops: 'crit', without: 'crit', notKnown: 'unknown' } as const;

function metaLine(t: Translate, { domain, fate, after, moves }: MetaImpact): ImpactLine {
  return {
    id: `meta ${domain}`,
    label: domain === '' ? t('what-if:meta.title') : t('what-if:meta.titleDomain', { domain: literal(domain) }),
    mark: metaMarks[fate],
    texts: t(`what-if:meta.${fate}`),
    rest: (
      <>
        <QuorumText quorum={after} />
        {moves !== null && <> · {t('what-if:meta.moves', { server: literal(moves) })}</>}
      </>
    ),
  };
}

function streamLine(t: Translate, { streams: { stops, keep, without, notKnown } }: FailureImpact): ImpactLine {
  const rest = [
    t('what-if:keep', { count: keep }),
    ...(without.length === 0 ? [] : [t('what-if:without', { count: without.length })]),
    ...(notKnown.length === 0 ? [] : [t('what-if:notKnown', { count: notKnown.length })]),
  ];
  return {
    id: 'streams',
    label: t('what-if:streams'),
    mark: stops.length > 0 ? 'crit' : notKnown.length > 0 ? 'unknown' : 'ok',
    texts: t(
      stops.some(({ replicas }) => replicas.some(({ isDamaged }) => isDamaged))
        ? 'what-if:stopOrDamaged'
        : 'what-if:stop',
      { count: stops.length },
    ),
    rest: joinFacts(rest),
  };
}

function dataLine(t: Translate, impact: FailureImpact): ImpactLine {
  const { unreachable, notKnown } = impact.streams;
  const exposed = exposedToDamage(impact).length;
  const damaged = exposed === 0 ? null : t('what-if:damaged', { count: exposed });
  const { single, messages, bytes } = storedTotals(unreachable);
  const count = unreachable.length;
  const values = { count, messages: formatCount(messages), bytes: formatBytes(bytes) };
  return {
    id: 'data',
    label: t('what-if:data'),
    mark: count + exposed > 0 ? 'crit' : notKnown.length > 0 ? 'unknown' : 'ok',
    texts: count === 0 ? (damaged ?? t('what-if:reachable')) : t('what-if:unreachable', values),
    rest:
      count === 0
        ? null
        : joinFacts([single === 0 ? '' : t('what-if:single', { count: single }), damaged ?? '']) || null,
  };
}

function consumerLine(t: Translate, { streams: { stops } }: FailureImpact): ImpactLine {
  const { count, complete } = consumersOf(stops);
  return {
    id: 'consumers',
    label: t('what-if:consumers'),
    mark: count > 0 ? 'crit' : complete ? 'ok' : 'unknown',
    texts: complete ? t('what-if:consumersStop', { count }) : t('what-if:consumersAtLeast', { count }),
    rest: t('what-if:consumersOwn'),
  };
}

/** Sums the streams' own consumer counts, some of which may be incomplete. */
function consumersOf(streams: readonly StreamModel[]) {
  const count = streams.reduce((sum, { consumers }) => sum + (consumers?.count ?? 0), 0);
  return { count, complete: streams.every(({ consumers }) => consumers?.complete === true) };
}

function leaderLine(t: Translate, { streams: { moves } }: FailureImpact): ImpactLine {
  return {
    id: 'leaders',
    label: t('what-if:leaders'),
    mark: moves.length > 0 ? 'busy' : 'ok',
    texts: t('what-if:moves', { count: moves.length }),
    rest: null,
  };
}

function connectionLine(t: Translate, { connections, remaining }: FailureImpact): ImpactLine {
  return {
    id: 'connections',
    label: t('what-if:connections'),
    mark: connections === null ? 'unknown' : connections === 0 ? 'ok' : remaining === 0 ? 'crit' : 'busy',
    texts: connections === null ? t('what-if:connectUnknown') : t('what-if:connect', { count: connections }),
    rest: t('what-if:connectTo', { count: remaining }),
  };
}
