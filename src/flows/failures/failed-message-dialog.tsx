import { maxClockSkew } from '#domain/failures/follow-model.ts';
import { placeOfContents, isKeptCopyOf } from '#domain/failures/keep-stream.ts';
import type { TrackedMessage } from '#domain/failures/tracked-message.ts';
import { ok } from '#lib/result.ts';
import { useAccountQuery } from '#state/account/use-account-query.ts';
import { formatCount } from '#text/format.ts';
import { Dialog } from '#ui/dialog.tsx';
import { KeyValues } from '#ui/key-values.tsx';
import { Notice } from '#ui/notice.tsx';
import { useTranslation } from '#ui/translate.ts';
import { describeReason, describeHandling, failureStatus } from '#widgets/failure-text.ts';
import { Status } from '#widgets/status.tsx';
import { MessageContent } from '#flows/messages/message-reader.tsx';
import { RepublishLink } from '#flows/publishing/republish-link.tsx';
interface FailedMessageDialogProps {
  readonly failure: TrackedMessage;
  readonly onClose: () => void;
}

/** Shows a failed message in full, from the stream that keeps it or else from its own, and what has become of it. */
export function FailedMessageDialog({ failure, onClose }: FailedMessageDialogProps) {
  const { t } = useTranslation();
  const { stream, seq } = placeOfContents(failure);
  const isGone = failure.isRemoved && failure.kept === null;
  const answer = useAccountQuery(
    'message',
    { stream, at: { kind: 'sequence', seq } },
    { keep: false, enabled: !isGone },
  );
  const stored = !isGone && answer?.ok === true ? answer.value : null;
  const isAnother =
    stored !== null &&
    (failure.kept === null ? stored.time > (failure.time ?? Infinity) + maxClockSkew : !isKeptCopyOf(failure, stored));
  const facts = [
    { label: t('failures:by.reason'), value: describeReason(t, failure) },
    { label: t('failures:handling'), value: describeHandling(t, failure) },
  ].filter(({ value }) => value !== '');
  return (
    <Dialog
      place="wide"
      title={t('failures:message', { sequence: formatCount(failure.sequence) })}
      closeLabel={t('ui:close')}
      onClose={onClose}
      actions={
        stored !== null &&
        !isAnother &&
        !failure.isRemoved && <RepublishLink stream={failure.stream} seq={failure.sequence} />
      }
    >
      <div className="flex flex-col gap-4" data-testid="reader" aria-live="polite">
        <KeyValues
          items={[{ label: t('streams:state'), value: <Status {...failureStatus(t, failure)} /> }, ...facts]}
        />
        {isAnother ? (
          <Notice tone="unknown" title={t('failures:replaced')}>
            {t('failures:replacedBody')}
          </Notice>
        ) : (
          <MessageContent stream={stream} seq={seq} answer={isGone ? ok(null) : answer} />
        )}
      </div>
    </Dialog>
  );
}
