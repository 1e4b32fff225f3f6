import { useState } from 'react';
import type { StreamMessage } from '../../domain/account/queries/messages';
import type { PublishAck } from '../../domain/account/queries/publish';
import { matchesStreamSubjects } from '../../domain/account/queries/publish-draft';
import { republicationOf, type Republication } from '../../domain/account/queries/republish';
import { streamPlace, type StreamKey } from '../../domain/base/ids';
import { paths } from '../../state/paths';
import { useOwnConnection } from '../../state/use-access';
import { useRunAccountQuery, type AccountQueryResult } from '../../state/use-account-query';
import { useClusterKey } from '../../state/use-page-search';
import { useConsumers, useStream } from '../../state/use-rows';
import { Button, ButtonLink } from '../../ui/button';
import { Dialog } from '../../ui/dialog';
import { KeyValues } from '../../ui/key-values';
import { formatList } from '../../ui/locale';
import { Notice } from '../../ui/notice';
import { useTranslation } from '../../ui/translate';
import { formatBytes, formatCount } from '../../widgets/format';
import { literal, shorten } from '../../widgets/literal';
import { GuardedButton } from '../guard/guarded-button';
import { named, useQuestion } from '../guard/questions';
import { ConnectionNotice } from './connection-notice';
import { describeQueryFailure } from './failure-text';

interface RepublishDialogProps {
  readonly stream: StreamKey;
  readonly message: StreamMessage;
  readonly onBack: () => void;
  readonly onClose: () => void;
}

/** Shows what publishing a stored message again will do, sends it once per click, and shows the stream's response. */
export function RepublishDialog({ stream, message, onBack, onClose }: RepublishDialogProps) {
  const { t } = useTranslation();
  const ask = useRunAccountQuery();
  const question = useQuestion({ stream });
  const { account } = streamPlace(stream);
  const { own, name } = useOwnConnection(account);
  const plan = republicationOf(message, useStream(stream)?.config ?? null);
  const [answer, setAnswer] = useState<AccountQueryResult<'publish'> | 'sending' | null>(null);
  const outcome = answer === 'sending' ? null : answer;
  const send = async () => {
    if (!plan.ok || answer === 'sending') return;
    setAnswer('sending');
    setAnswer(await ask('publish', { stream, publication: plan.value.publication }));
  };
  const refusal = plan.ok ? undefined : t(`activity:again.refusal.${plan.error}`);
  const offline = own === 'live' ? undefined : t('client:connection.refused');
  return (
    <Dialog
      title={t('activity:again.title', { sequence: formatCount(message.seq) })}
      closeLabel={t('ui:close')}
      onClose={onClose}
      actions={
        <>
          <Button onClick={onBack}>{t('activity:again.back')}</Button>
          <GuardedButton
            look="primary"
            refused={outcome?.ok === true ? t('activity:again.done') : (refusal ?? offline)}
            question={() => question('publish', 'guard:publish', { count: 1, subject: named(message.subject) })}
            onConfirm={() => void send()}
          >
            {t(answer === 'sending' ? 'client:publish.sending' : 'activity:again.confirm')}
          </GuardedButton>
        </>
      }
    >
      <div className="flex flex-col gap-3">
        {outcome?.ok === true ? (
          <Stored stream={stream} ack={outcome.value} />
        ) : plan.ok ? (
          <>
            {outcome !== null && <Notice tone="crit" announce title={describeQueryFailure(t, outcome.error)} />}
            <ConnectionNotice account={account} name={name} own={own} />
            <Consequences stream={stream} plan={plan.value} />
          </>
        ) : (
          <Notice tone="warn" title={refusal} />
        )}
      </div>
    </Dialog>
  );
}

function Consequences({ stream, plan }: { readonly stream: StreamKey; readonly plan: Republication }) {
  const { t } = useTranslation();
  const { publication, dropped, warnings } = plan;
  const { subject, body, id } = publication;
  const receivers = useConsumers(stream).rows.filter(({ config }) => {
    const filters = config?.filterSubjects ?? [];
    return filters.length === 0 || matchesStreamSubjects(filters, subject);
  });
  const listOf = (names: readonly string[]) => shorten(formatList(names.map(literal), 'comma'), 300);
  const explained = (text: string, why: string) => (
    <>
      <bdi className="type-mono wrap-anywhere">{text}</bdi>
      <p className="type-small text-text-3">{why}</p>
    </>
  );
  return (
    <>
      <p>{t('activity:again.consequence')}</p>
      <KeyValues
        items={[
          { label: t('messages:subject'), value: <bdi className="type-mono wrap-anywhere">{literal(subject)}</bdi> },
          {
            label: t('activity:again.consumers'),
            value: listOf(receivers.map((consumer) => consumer.name)) || t('activity:again.noConsumers'),
          },
          { label: t('messages:size'), value: formatBytes(body.length) },
          ...(dropped.length === 0
            ? []
            : [
                {
                  label: t('activity:again.dropped'),
                  value: explained(listOf(dropped), t('activity:again.droppedWhy')),
                },
              ]),
          { label: t('activity:again.id'), value: explained(id ?? '', t('activity:again.idWhy')) },
        ]}
      />
      {warnings.map((warning) => (
        <Notice key={warning} tone="warn" title={t(`activity:again.${warning}`)} />
      ))}
    </>
  );
}

function Stored({ stream, ack: { sequence, duplicate } }: { readonly stream: StreamKey; readonly ack: PublishAck }) {
  const { t } = useTranslation();
  const cluster = useClusterKey();
  const values = { sequence: formatCount(sequence) };
  return (
    <div data-testid="publish-answer" data-state={duplicate ? 'duplicate' : 'stored'}>
      <Notice
        tone={duplicate ? 'warn' : 'ok'}
        announce
        title={t(duplicate ? 'activity:again.duplicate' : 'activity:again.stored', values)}
        actions={
          <ButtonLink href={paths.messages(cluster, streamPlace(stream), { message: String(sequence) })}>
            {t('activity:again.view', values)}
          </ButtonLink>
        }
      />
    </div>
  );
}
