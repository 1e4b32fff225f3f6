import type { ReactNode } from 'react';
import { streamPlace } from '#domain/base/ids.ts';
import { partOfSubject, type FindingRecord, type PastIncident } from '#domain/cluster/diagnosis/finding-record.ts';
import { isOutage, type AffectedStreams, type IncidentRecord } from '#domain/cluster/incidents/incident.ts';
import type { ClusterPart } from '#domain/cluster/model/cluster-part.ts';
import { formatExact, formatList, joinFacts } from '#text/locale.ts';
import { Mark } from '#ui/mark.tsx';
import { useTranslation } from '#ui/translate.ts';
import { useNow } from '#ui/use-now.ts';
import { Name } from '#widgets/name.tsx';
import { useHasOneAccount } from '#widgets/one-account.ts';
import {
  incidentGaps,
  incidentLength,
  incidentMetas,
  incidentPeriod,
  incidentTitle,
  incidentTone,
} from './incident-text.ts';

interface IncidentLinks {
  readonly hrefOf: (place: ClusterPart) => string;
}

/** Lists incidents: when each began and ended, and what it touched. */
export function IncidentList({ incidents, hrefOf }: IncidentLinks & { readonly incidents: readonly PastIncident[] }) {
  return (
    <ul>
      {incidents.map((incident) => (
        <li
          key={incident.id}
          data-testid={'code' in incident ? 'finding-record' : 'incident'}
          data-kind={'code' in incident ? incident.code : isOutage(incident) ? 'outage' : 'degraded'}
          data-state={incident.end === null ? 'open' : 'ended'}
          className="flex flex-col gap-1 border-b border-line px-3 py-2 last:border-b-0"
        >
          <IncidentHeadline incident={incident} />
          {'code' in incident ? (
            <Subjects finding={incident} hrefOf={hrefOf} />
          ) : (
            <>
              <Impact incident={incident} hrefOf={hrefOf} />
              <Gaps incident={incident} />
            </>
          )}
        </li>
      ))}
    </ul>
  );
}

/** One line: what kind of incident it was, when, and for how long. */
export function IncidentHeadline({ incident }: { readonly incident: PastIncident }) {
  const { t } = useTranslation();
  const now = useNow();
  return (
    <span className="flex flex-wrap items-center gap-x-3">
      <span className="type-strong flex items-center gap-2 wrap-anywhere text-text">
        <Mark tone={incidentTone(incident)} size={10} />
        {incidentTitle(t, incident)}
      </span>
      <span className="text-text-2" title={formatExact(incident.begin.at)}>
        {joinFacts([
          incidentPeriod(t, incident, now),
          incidentLength(t, incident, now),
          'effect' in incident ? t(`audit:incident.effect.${incident.effect}`) : '',
        ])}
      </span>
    </span>
  );
}

function Subjects({ finding: { subjects, count }, hrefOf }: IncidentLinks & { readonly finding: FindingRecord }) {
  const { t } = useTranslation();
  const links = subjects.flatMap((subject) => {
    const part = partOfSubject(subject);
    return part === null || part.kind === 'meta' ? [] : [{ text: subject.name, href: hrefOf(part) }];
  });
  const more = count - subjects.length;
  return (
    <p className="flex flex-wrap gap-x-3 pl-[18px] wrap-anywhere empty:hidden">
      <Links links={links} />
      {more > 0 && <span className="text-text-3">{t('audit:incident.more', { count: more })}</span>}
    </p>
  );
}

function Impact({ incident, hrefOf }: IncidentLinks & { readonly incident: IncidentRecord }) {
  const { t } = useTranslation();
  const hasOneAccount = useHasOneAccount();
  const metas = incidentMetas(t, incident);
  const servers = (announced: boolean) => {
    const links = incident.servers
      .filter((server) => server.announced === announced)
      .map(({ name }) => ({ text: name, href: hrefOf({ kind: 'server', server: name }) }));
    const label = t(announced ? 'activity:kind.shutdown' : 'activity:kind.silence');
    return (
      links.length > 0 && (
        <Fact label={label}>
          <Links links={links} />
        </Fact>
      )
    );
  };
  const streams = (state: 'unavailable' | 'degraded', { count, named }: AffectedStreams) => {
    const links = named.map(({ key, accountName }) => ({
      text: hasOneAccount ? streamPlace(key).name : `${accountName}/${streamPlace(key).name}`,
      href: hrefOf({ kind: 'stream', stream: key }),
    }));
    const more = count - named.length;
    return (
      count > 0 && (
        <Fact label={t(`audit:incident.${state}`, { count })}>
          <Links links={links} />
          {more > 0 && <span className="text-text-3">{t('audit:incident.more', { count: more })}</span>}
        </Fact>
      )
    );
  };
  return (
    <dl className="grid gap-x-3 pl-[18px] @lg:grid-cols-[11rem_minmax(0,1fr)] @lg:gap-y-0.5">
      {servers(false)}
      {servers(true)}
      {metas.length > 0 && <Fact label={t('meta:title')}>{formatList(metas, 'comma')}</Fact>}
      {!incident.effect && streams('unavailable', incident.unavailable)}
      {!incident.effect && streams('degraded', incident.degraded)}
    </dl>
  );
}

function Fact({ label, children }: { readonly label: string; readonly children: ReactNode }) {
  return (
    <>
      <dt className="text-text-3">{label}</dt>
      <dd className="mb-1 flex min-w-0 flex-wrap gap-x-3 wrap-anywhere @lg:mb-0">{children}</dd>
    </>
  );
}

function Links({ links }: { readonly links: readonly { readonly text: string; readonly href: string }[] }) {
  return links.map(({ text, href }) => (
    <a key={href} href={href} className="min-h-6 min-w-6 hover:underline">
      <Name text={text} />
    </a>
  ));
}

function Gaps({ incident }: { readonly incident: IncidentRecord }) {
  const { t } = useTranslation();
  const text = incidentGaps(t, incident, useNow());
  return text !== '' && <p className="pl-[18px] text-text-3">{text}</p>;
}
