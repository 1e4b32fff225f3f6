import type { StreamMessage } from '#domain/messages/reading/messages.ts';
import { publicationHeaders, type HeaderLines } from '#domain/publishing/publish.ts';
import type { PublishDraft } from '#domain/publishing/publish-draft.ts';
import { matchesStreamSubjects } from '#domain/publishing/publish-subject.ts';
import { droppedHeaders, republicationOf, republishWarnings, sameParts } from '#domain/publishing/republish.ts';
import { streamPlace, type StreamKey } from '#domain/base/ids.ts';
import { useConsumers, useStream } from '#state/cluster/use-streams.ts';
import { formatCount } from '#text/format.ts';
import { literal, shorten } from '#text/literal.ts';
import { formatList } from '#text/locale.ts';
import { KeyValues } from '#ui/key-values.tsx';
import { Notice } from '#ui/notice.tsx';
import { Panel } from '#ui/panel.tsx';
import { useTranslation } from '#ui/translate.ts';

interface RepublishPanelProps {
  readonly stream: StreamKey;
  readonly message: StreamMessage;
  readonly draft: PublishDraft;
}

/** Shows what publishing a stored message again will do, and how the form differs from that message. */
export function RepublishPanel({ stream, message, draft }: RepublishPanelProps) {
  const { t } = useTranslation();
  const config = useStream(stream)?.config ?? null;
  const receiving = { name: streamPlace(stream).name, republish: config?.other['republish'] ?? null };
  const warnings = republishWarnings(message, config);
  const receivers = useConsumers(stream).rows.filter((consumer) => {
    const filters = consumer.config?.filterSubjects ?? [];
    return filters.length === 0 || matchesStreamSubjects(filters, draft.subject);
  });
  const publication = republicationOf(message, draft);
  const same = sameParts(message, publication);
  const [dropped, added] = [droppedHeaders(message), publicationHeaders(receiving, { ...publication, headers: [] })];
  const listOf = (texts: readonly string[]) => shorten(formatList(texts.map(literal), 'comma'), 600);
  const explained = (headers: HeaderLines, why: string) => (
    <>
      <bdi className="type-mono wrap-anywhere">
        {listOf(headers.map(([name, value]) => shorten(`${name}: ${value}`, 80)))}
      </bdi>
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
            { label: t('messages:body.title'), value: t(same.body ? 'messages:again.same' : 'messages:again.edited') },
            ...(same.headers && draft.headers.length === 0
              ? []
              : [
                  {
                    label: t('messages:again.kept'),
                    value: t(same.headers ? 'messages:again.sameHeaders' : 'messages:again.edited'),
                  },
                ]),
            ...(dropped.length === 0
              ? []
              : [
                  {
                    label: t('messages:again.dropped'),
                    value: explained(dropped, t('messages:again.droppedWhy')),
                  },
                ]),
            {
              label: t('messages:again.added'),
              value: explained(added, t(draft.id === '' ? 'messages:again.noId' : 'messages:again.idWhy')),
            },
          ]}
        />
        {warnings.map((warning) => (
          <Notice key={warning} tone="warn" title={t(`messages:again.${warning}`)} />
        ))}
      </div>
    </Panel>
  );
}
