import { useMemo } from 'react';
import {
  claimsOf,
  overlapsOf,
  unservedChannels,
  unservedClaims,
  type ChannelClaim,
} from '#domain/streaming/system/patterns.ts';
import type { StreamingSystem } from '#domain/streaming/system/system.ts';
import { compareNames } from '#lib/compare-names.ts';
import type { Translate } from '#text/translator.ts';
import type { Column } from '#ui/data-table/column.ts';
import { DataTable } from '#ui/data-table/data-table.tsx';
import { EmptyState } from '#ui/empty-state.tsx';
import { Notice } from '#ui/notice.tsx';
import { Panel } from '#ui/panel.tsx';
import { useTranslation } from '#ui/translate.ts';
import { PollNotes } from '#widgets/poll-notes.tsx';
import { Status } from '#widgets/status.tsx';
import { ChannelLookup } from './channel-lookup.tsx';
import { nameList, nameText } from './names.ts';
import { textColumn } from './text-column.ts';

interface ClaimRow extends ChannelClaim {
  readonly state: 'served' | 'overlap' | 'unserved';
}

const maxOverlapsShown = 10;
const marks = { served: 'ok', overlap: 'warn', unserved: 'crit' } as const;
const byPattern = (a: ClaimRow, b: ClaimRow) => compareNames(a.pattern, b.pattern);
const keyOf = ({ member, pattern }: ChannelClaim) => `${member} ${pattern}`;

/** How the channels are divided among the servers, and where that goes wrong. */
export function PartitionsTab({ system, isStale }: { readonly system: StreamingSystem; readonly isStale: boolean }) {
  const { t } = useTranslation();
  const { partitions } = system;
  const channels = system.channels?.channels;
  const columns = useMemo(() => claimColumns(t), [t]);
  const overlaps = useMemo(() => overlapsOf(partitions), [partitions]);
  const lost = useMemo(() => unservedClaims(partitions), [partitions]);
  const lostChannels = useMemo(
    () => unservedChannels(partitions, channels?.map(({ name }) => name) ?? []),
    [partitions, channels],
  );
  const rows = useMemo(() => {
    const shared = new Set(overlaps.flatMap(({ first, second }) => [keyOf(first), keyOf(second)]));
    return claimsOf(partitions).map((claim): ClaimRow => ({
      ...claim,
      state: claim.isServed ? (shared.has(keyOf(claim)) ? 'overlap' : 'served') : 'unserved',
    }));
  }, [partitions, overlaps]);
  if (partitions.length === 0) {
    return (
      <div className="bleed">
        <EmptyState title={t('streaming:partitions.none')}>{t('streaming:partitions.noneBody')}</EmptyState>
      </div>
    );
  }
  return (
    <>
      {lost.length + lostChannels.length > 0 && (
        <Notice tone="crit" title={t('streaming:partitions.unserved')}>
          {lost.length > 0 && (
            <p>{t('streaming:partitions.unservedPatterns', { names: nameList(lost.map(({ pattern }) => pattern)) })}</p>
          )}
          {lostChannels.length > 0 && (
            <p>{t('streaming:partitions.unservedChannels', { names: nameList(lostChannels) })}</p>
          )}
          <p>{t('streaming:partitions.unservedEffect')}</p>
        </Notice>
      )}
      {overlaps.length > 0 && (
        <Notice tone="warn" title={t('streaming:partitions.overlaps', { count: overlaps.length })}>
          {overlaps.slice(0, maxOverlapsShown).map(({ first, second, example }) => (
            <p key={`${keyOf(first)} ${keyOf(second)}`} data-testid="streaming-overlap" className="wrap-anywhere">
              {t('streaming:partitions.overlap', {
                first: nameText(first.member),
                firstPattern: nameText(first.pattern),
                second: nameText(second.member),
                secondPattern: nameText(second.pattern),
                channel: nameText(example),
              })}
            </p>
          ))}
          <p>{t('streaming:partitions.overlapAdvice')}</p>
        </Notice>
      )}
      <div className="grid items-start gap-x-8 gap-y-4 @4xl:grid-cols-[3fr_2fr]">
        <Panel title={t('streaming:partitions.patterns')} padding="none">
          <DataTable
            isUrgent
            name="streaming-partitions"
            label={t('streaming:partitions.patterns')}
            rows={rows}
            columns={columns}
            order={byPattern}
            rowKey={keyOf}
            rowTone={({ isServed }) => (isStale || !isServed ? 'silent' : 'normal')}
            isStale={isStale}
          />
          <PollNotes notes={[t('streaming:partitions.note')]} at={system.at} />
        </Panel>
        <ChannelLookup partitions={partitions} />
      </div>
    </>
  );
}

function claimColumns(t: Translate): readonly Column<ClaimRow>[] {
  const text = textColumn<ClaimRow>;
  return [
    {
      ...text(({ pattern }) => pattern, 'type-mono'),
      id: 'pattern',
      header: t('streaming:column.pattern'),
      width: 'minmax(6rem, 2fr)',
    },
    { ...text(({ member }) => member), id: 'server', header: t('streaming:column.server'), width: 'minmax(5rem, 1fr)' },
    {
      id: 'state',
      header: t('streaming:column.state'),
      width: '7.5rem',
      cell: ({ state }) => <Status mark={marks[state]} word={t(`streaming:partitions.state.${state}`)} />,
      value: ({ state }) => state,
    },
  ];
}
