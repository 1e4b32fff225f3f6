import type { StreamMessage } from '../../domain/account/queries/messages';
import { matchesStreamSubjects, type PublishDraft } from '../../domain/account/queries/publish-draft';
import { droppedHeaders, isSameBody, republicationOf, republishWarnings } from '../../domain/account/queries/republish';
import type { StreamKey } from '../../domain/base/ids';
import { useConsumers, useStream } from '../../state/use-rows';
import { KeyValues } from '../../ui/key-values';
import { formatList } from '../../ui/locale';
import { Notice } from '../../ui/notice';
import { Panel } from '../../ui/panel';
import { useTranslation } from '../../ui/translate';
import { formatCount } from '../../widgets/format';
import { literal, shorten } from '../../widgets/literal';

interface RepublishPanelProps {
  readonly stream: StreamKey;
  readonly message: StreamMessage;
  readonly draft: PublishDraft;
}

/** Shows what publishing a stored message again will do, and how the form differs from that message. */
export function RepublishPanel({ stream, message, draft }: RepublishPanelProps) {
  const { t } = useTranslation();
  const warnings = republishWarnings(message, useStream(stream)?.config ?? null);
  const receivers = useConsumers(stream).rows.filter(({ config }) => {
    const filters = config?.filterSubjects ?? [];
    return filters.length === 0 || matchesStreamSubjects(filters, draft.subject);
  });
  const dropped = droppedHeaders(message).map(([name, value]) => shorten(`${name}: ${value}`, 80));
  const isSame = isSameBody(republicationOf(message, draft).body, message.body);
  const listOf = (texts: readonly string[]) => shorten(formatList(texts.map(literal), 'comma'), 600);
  const explained = (text: string, why: string) => (
    <>
      <bdi className="type-mono wrap-anywhere">{text}</bdi>
      <p className="type-small text-text-3">{why}</p>
    </>
  );
  return (
    <Panel title={t('messages:again.title', { sequence: formatCount(message.seq) })}>
      <div className="flex flex-col gap-3" data-testid="republish">
        <p>{t('messages:again.consequence')}</p>
        <KeyValues
          items={[
            {
              label: t('messages:again.consumers'),
              value: listOf(receivers.map(({ name }) => name)) || t('messages:again.noConsumers'),
            },
            { label: t('messages:body.title'), value: t(isSame ? 'messages:again.same' : 'messages:again.edited') },
            ...(dropped.length === 0
              ? []
              : [
                  {
                    label: t('messages:again.dropped'),
                    value: explained(listOf(dropped), t('messages:again.droppedWhy')),
                  },
                ]),
            ...(draft.id === ''
              ? []
              : [{ label: t('messages:again.id'), value: explained(literal(draft.id), t('messages:again.idWhy')) }]),
          ]}
        />
        {warnings.map((warning) => (
          <Notice key={warning} tone="warn" title={t(`messages:again.${warning}`)} />
        ))}
      </div>
    </Panel>
  );
}
