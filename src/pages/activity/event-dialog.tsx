import type { ActivityRow } from '#domain/actions/audit/activity.ts';
import { literal } from '#text/literal.ts';
import { formatExact, formatNumber } from '#text/locale.ts';
import { Dialog } from '#ui/dialog.tsx';
import { KeyValues, type KeyValue } from '#ui/key-values.tsx';
import { useTranslation } from '#ui/translate.ts';
import { clientName, detailTexts, eventText } from '#widgets/activity/activity-text.ts';
import { Target } from './event-columns.tsx';

/** All of one entry, which a row may cut off or have no room for. */
export function EventDialog({ row, onClose }: { readonly row: ActivityRow; readonly onClose: () => void }) {
  const { t } = useTranslation();
  const { at, since, times, subject, client, person } = row;
  const details = detailTexts(t, row);
  const fact = (label: string, text: string | null | undefined): readonly KeyValue[] =>
    text == null ? [] : [{ label, value: <bdi className="wrap-anywhere">{literal(text)}</bdi> }];
  return (
    <Dialog title={eventText(t, row)} closeLabel={t('ui:close')} onClose={onClose}>
      <KeyValues
        items={[
          { label: t('activity:column.time'), value: formatExact(at) },
          ...(times > 1
            ? [
                { label: t('activity:first'), value: formatExact(since) },
                { label: t('activity:count'), value: formatNumber(times) },
              ]
            : []),
          ...(subject === '' ? [] : [{ label: t('activity:column.target'), value: <Target row={row} /> }]),
          ...fact(t('activity:column.person'), person),
          ...fact(t('activity:column.client'), client && clientName(t, client)),
          ...fact(
            t('activity:column.user'),
            client?.isUserWithheld === true ? t('activity:withheldWhy') : client?.user,
          ),
          ...fact(t('activity:column.address'), client?.address),
          ...fact(t('activity:column.language'), client?.language),
          ...(details.length === 0 ? [] : [{ label: t('activity:column.details'), value: <Lines texts={details} /> }]),
        ]}
      />
    </Dialog>
  );
}

function Lines({ texts }: { readonly texts: readonly string[] }) {
  return (
    <ul className="flex flex-col gap-1">
      {texts.map((text) => (
        <li key={text} className="wrap-anywhere">
          <bdi>{text}</bdi>
        </li>
      ))}
    </ul>
  );
}
