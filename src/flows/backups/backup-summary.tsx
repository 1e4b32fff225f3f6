import type { BackupFacts } from '#domain/backups/backup.ts';
import { formatBytes, formatCount } from '#text/format.ts';
import { formatExact, formatList, formatNumber, joinFacts } from '#text/locale.ts';
import { fullName } from '#text/name-label.ts';
import { KeyValues } from '#ui/key-values.tsx';
import { Panel } from '#ui/panel.tsx';
import { useTranslation } from '#ui/translate.ts';
import { Name } from '#widgets/name.tsx';

/** Maximum subjects listed; the rest are counted. */
const maxSubjectsShown = 8;

/** Shows a backup's metadata. */
export function BackupSummary({ facts }: { readonly facts: BackupFacts }) {
  const { t } = useTranslation();
  const { config, holding, firstTime, lastTime, format, size } = facts;
  const rest = config.subjects.length - maxSubjectsShown;
  const subjects = [
    ...config.subjects.slice(0, maxSubjectsShown).map((subject) => fullName(subject)),
    ...(rest > 0 ? [`+${formatNumber(rest)}`] : []),
  ];
  const bytes = formatBytes(holding.bytes);
  const range = { first: formatCount(holding.firstSeq), last: formatCount(holding.lastSeq) };
  return (
    <Panel title={t('restore:contents')}>
      <div data-testid="restore-holds">
        <KeyValues
          items={[
            { label: t('restore:stream'), value: <Name text={config.name} /> },
            { label: t('restore:messages'), value: joinFacts([formatCount(holding.messages), bytes]) },
            { label: t('restore:sequences'), value: t('restore:range', range) },
            ...(firstTime !== null && lastTime !== null && holding.messages !== 0
              ? [
                  {
                    label: t('restore:times'),
                    value: t('restore:range', { first: formatExact(firstTime), last: formatExact(lastTime) }),
                  },
                ]
              : []),
            {
              label: t('restore:consumers'),
              value: t('restore:consumersHint', { consumers: holding.consumers }),
            },
            {
              label: t('restore:subjects'),
              value: subjects.length === 0 ? t('restore:none') : formatList(subjects, 'comma'),
            },
            { label: t('restore:size'), value: formatBytes(size) },
            { label: t('restore:kind'), value: t(`restore:${format}Kind`) },
          ]}
        />
      </div>
    </Panel>
  );
}
