import { useMemo, type ReactNode } from 'react';
import type { AccountId } from '#domain/base/ids.ts';
import { copyMark } from '#domain/cluster/balance/copies/copy-balance.ts';
import type { StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { conditionOf } from '#domain/cluster/model/health.ts';
import { nearestSubjects } from '#domain/config/stream/nearest-subjects.ts';
import { copiesOf, type StoringStream, type SubjectRoute } from '#domain/config/stream/subject-route.ts';
import { useAccountNames } from '#state/account/use-account-names.ts';
import { useCopies } from '#state/cluster/use-copies.ts';
import { useStreams } from '#state/cluster/use-streams.ts';
import { useClusterKey } from '#state/use-page-search.ts';
import { literal, shorten } from '#text/literal.ts';
import { formatList, joinFacts, joinSentences } from '#text/locale.ts';
import { fullName } from '#text/name-label.ts';
import { paths } from '#text/paths.ts';
import { Panel } from '#ui/panel.tsx';
import { useTranslation } from '#ui/translate.ts';
import { useThrottled } from '#ui/use-throttled.ts';
import { Name } from '#widgets/name.tsx';
import { useHasOneAccount } from '#widgets/one-account.ts';
import { Status } from '#widgets/status.tsx';
import { MatchingConsumers } from './matching-consumers.tsx';
import { Subscribers } from './subscribers.tsx';
import { ToolLinks } from './tool-links.tsx';

/** With more, the list of streams below says enough. */
const maxDetailed = 3;

interface RoutePanelProps {
  readonly route: SubjectRoute;
  /** Those among which it was looked up. */
  readonly streams: readonly StreamModel[];
  readonly account: AccountId | null;
  /** Streams may be missing. */
  readonly isPartial: boolean;
}

/** Where a subject goes: to which streams, consumers and subscribers. */
export function RoutePanel({ route, streams, account, isPartial }: RoutePanelProps) {
  const { t } = useTranslation();
  const nameOf = useAccountNames();
  const { subject, stores, mapped, unknownStreams, hasAllMappings } = route;
  const mappings = [...mapped].slice(0, maxDetailed).map(([id, subjects]) =>
    t(subjects.length === 1 ? 'streams:route.mapped' : 'streams:route.mappedToAny', {
      account: literal(nameOf(id)),
      subjects: formatList(subjects.map(literal), 'or'),
    }),
  );
  return (
    <Panel
      title={t('streams:route.title', { subject: fullName(subject) })}
      right={<ToolLinks subject={subject} account={account} />}
      padding="none"
      className="shrink-0"
    >
      <div data-testid="subject-route" className="divide-y divide-line wrap-anywhere *:px-3 *:py-2">
        {mappings.length > 0 && <RouteFact label={t('streams:route.mapping')}>{joinSentences(mappings)}</RouteFact>}
        {stores.length === 0 && (
          <NoStream route={route} streams={streams} isPartial={isPartial || unknownStreams > 0} />
        )}
        {stores.length > maxDetailed ? (
          <RouteFact label={t('streams:route.stream')}>{t('streams:route.listed', { count: stores.length })}</RouteFact>
        ) : (
          stores.map((store) => <Store key={store.stream.key} store={store} />)
        )}
        <RouteFact label={t('streams:route.subscribers')}>
          <Subscribers route={route} account={account} streams={streams} />
        </RouteFact>
        <p className="type-small text-text-3">
          {joinSentences([
            unknownStreams > 0 ? t('streams:route.unknownStreams', { count: unknownStreams }) : '',
            hasAllMappings ? '' : t('streams:route.unknownMappings'),
            t('streams:route.scope'),
          ])}
        </p>
      </div>
    </Panel>
  );
}

function RouteFact({ label, children }: { readonly label: string; readonly children: ReactNode }) {
  return (
    <dl className="grid items-baseline gap-x-4 @lg:grid-cols-[7rem_minmax(0,1fr)]">
      <dt className="type-label text-text-3">{label}</dt>
      <dd className="flex flex-wrap items-center gap-x-4 leading-6">{children}</dd>
    </dl>
  );
}

function StreamLink({ stream }: { readonly stream: StreamModel }) {
  const cluster = useClusterKey();
  return (
    <a href={paths.stream(cluster, stream)} className="underline">
      <Name text={useHasOneAccount() ? stream.name : `${stream.accountName} / ${stream.name}`} />
    </a>
  );
}

function Store({ store }: { readonly store: StoringStream }) {
  const { t } = useTranslation();
  const { stream, patterns, storedAs } = store;
  return (
    <div>
      <RouteFact label={t('streams:route.stream')}>
        <StreamLink stream={stream} />
        <Status mark={stream.mark} word={t(`model:health.${conditionOf(stream)}`)} />
        <span className="text-text-2">
          {joinFacts([
            t('streams:route.matches', listed(patterns)),
            stream.config?.other['subject_transform'] === undefined
              ? ''
              : t('streams:route.storedAs', listed(storedAs)),
          ])}
        </span>
      </RouteFact>
      <RouteFact label={t('streams:consumers')}>
        <MatchingConsumers store={store} />
      </RouteFact>
      <Copies store={store} />
    </div>
  );
}

const maxCopies = 8;

function Copies({ store }: { readonly store: StoringStream }) {
  const { t } = useTranslation();
  const copies = copiesOf(store, useCopies().rows, useStreams().rows);
  if (copies.length === 0) return null;
  return (
    <RouteFact label={t('streams:route.copiedTo')}>
      <ul>
        {copies.slice(0, maxCopies).map(({ stream, via, storedAs }) => (
          <li key={via.key} className="flex flex-wrap items-center gap-x-4">
            <StreamLink stream={stream} />
            <Status mark={copyMark[via.state]} word={t(`copies:state.${via.state}`)} />
            <span className="text-text-2">
              {joinFacts([
                t(`streams:route.${via.kind}`, { stream: literal(via.name) }),
                via.from === via.to ? '' : literal(via.to),
                String(storedAs) === String(store.storedAs) ? '' : t('streams:route.storedAs', listed(storedAs)),
              ])}
            </span>
          </li>
        ))}
        {copies.length > maxCopies && <li>{t('streams:route.moreCopies', { count: copies.length - maxCopies })}</li>}
      </ul>
    </RouteFact>
  );
}

function listed(subjects: readonly string[]): { readonly subjects: string } {
  return { subjects: shorten(formatList(subjects.map(literal), 'comma'), 300) };
}

function NoStream({ route: { subject }, streams, isPartial }: Omit<RoutePanelProps, 'account'>) {
  const { t } = useTranslation();
  // Comparing thousands of subjects is too slow for each poll.
  const among = useThrottled(streams, streams.length > 1000 ? 30_000 : 0);
  const nearest = useMemo(() => nearestSubjects(subject, among), [subject, among]);
  return (
    <div>
      <RouteFact label={t('streams:route.stream')}>
        <Status
          mark={isPartial ? 'unknown' : 'warn'}
          word={t(isPartial ? 'streams:route.noneKnown' : 'streams:route.none')}
        />
      </RouteFact>
      {nearest.length > 0 && (
        <RouteFact label={t('streams:route.nearest')}>
          <ul>
            {nearest.map(({ stream, pattern }) => (
              <li key={`${stream.key} ${pattern}`} className="flex flex-wrap items-baseline gap-x-3">
                <Name text={pattern} className="type-mono" />
                <StreamLink stream={stream} />
              </li>
            ))}
          </ul>
        </RouteFact>
      )}
    </div>
  );
}
