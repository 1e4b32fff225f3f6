import type { ReactNode } from 'react';
import type { StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { useAccountQuery } from '#state/account/use-account-query.ts';
import { useFlows } from '#state/flows.tsx';
import { formatBytes, formatBytesParts, formatCount, unknownText } from '#text/format.ts';
import { StatRow } from '#ui/key-values.tsx';
import { useTranslation, type Translate } from '#ui/translate.ts';
import { MessageTime } from '#widgets/message-time.tsx';
import { Quantity } from '#widgets/quantity.tsx';

/** A stream's state, as in `nats stream state`, and its fault tolerance. */
export function StreamStats({ stream }: { readonly stream: StreamModel }) {
  const { t } = useTranslation();
  const { state, config, spare } = stream;
  const lost = useLostMessages(stream);
  const maxBytes = config?.maxBytes ?? 'unlimited';
  return (
    <StatRow
      items={[
        {
          label: t('streams:messages'),
          value: withNote(
            formatCount(state?.messages ?? null),
            state !== null && state.subjects > 0 && t('streams:inSubjects', { count: state.subjects }),
          ),
        },
        {
          label: t('streams:bytes'),
          value: withNote(
            <Quantity reading={formatBytesParts(state?.bytes ?? null)} />,
            maxBytes !== 'unlimited' && t('streams:ofLimit', { limit: formatBytes(maxBytes) }),
          ),
        },
        {
          label: t('streams:first'),
          value: withNote(formatCount(state?.firstSeq ?? null), state && <MessageTime stream={stream} end="first" />),
        },
        {
          label: t('streams:last'),
          value: withNote(formatCount(state?.lastSeq ?? null), state && <MessageTime stream={stream} end="last" />),
        },
        { label: t('streams:deletedMessages'), value: formatCount(state?.deleted ?? null) },
        {
          label: t('streams:lostMessages'),
          title: t('streams:lostHint'),
          // Messages lost on disk are gone for good.
          value: <span className={lost ? 'text-crit-ink' : undefined}>{formatCount(lost)}</span>,
        },
        {
          label: t('streams:spare.title'),
          value: (
            <span className={spare === 0 ? 'type-section text-warn-ink' : 'type-section'}>{spareText(t, spare)}</span>
          ),
        },
      ]}
    />
  );
}

/** A reply of about 80 kB. */
const maxDeletedForLost = 10_000;

/** Servers report lost messages only together with every deleted sequence, so this is asked once and not polled. */
function useLostMessages({ key, state }: StreamModel): number | null {
  const canQuery = useFlows().StreamMessages !== undefined;
  const enabled = canQuery && state !== null && state.deleted <= maxDeletedForLost;
  const answer = useAccountQuery('deleted', { stream: key }, { enabled, keep: false });
  return answer?.ok === true ? answer.value.lost : null;
}

function withNote(value: ReactNode, note: ReactNode) {
  return (
    <>
      {value}
      <small className="type-small block text-text-2">{note}</small>
    </>
  );
}

function spareText(t: Translate, spare: number | null): string {
  if (spare === null) return unknownText;
  return spare <= 0 ? t('streams:spare.none') : t('streams:spare.servers', { count: spare });
}
