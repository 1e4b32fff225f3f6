import type { FailedMessage } from '../../domain/actions/audit/failed-message';
import { count } from '../../domain/base/count';
import { consumerPlace } from '../../domain/base/ids';
import { useAccountQuery } from '../../state/account/use-account-query';
import { formatCount } from '../../text/format';
import { Dialog } from '../../ui/dialog';
import { Notice } from '../../ui/notice';
import { useTranslation } from '../../ui/translate';
import { MessageContent } from '../stream-content/message-reader';
import { RepublishLink } from './republish-link';

interface FailedMessageDialogProps {
  readonly failure: FailedMessage;
  readonly onClose: () => void;
}

/** Shows a failed message as the stream has it, and offers to publish it again. */
export function FailedMessageDialog({ failure, onClose }: FailedMessageDialogProps) {
  const { t } = useTranslation();
  const { stream } = consumerPlace(failure.consumer);
  const seq = count(BigInt(failure.sequence));
  const answer = useAccountQuery('message', { stream, at: { kind: 'sequence', seq } }, { keep: false });
  const stored = answer?.ok === true ? answer.value : null;
  const message = stored !== null && stored.time > (failure.time ?? Infinity) + maxClockSkew ? null : stored;
  return (
    <Dialog
      place="wide"
      title={t('activity:failed.message', { sequence: formatCount(seq) })}
      closeLabel={t('ui:close')}
      onClose={onClose}
      actions={message !== null && <RepublishLink stream={stream} seq={seq} />}
    >
      <div className="flex flex-col gap-4" data-testid="reader" aria-live="polite">
        {message === stored ? (
          <MessageContent stream={stream} seq={seq} answer={answer} />
        ) : (
          <Notice tone="unknown" title={t('activity:failed.replaced')}>
            {t('activity:failed.replacedBody')}
          </Notice>
        )}
      </div>
    </Dialog>
  );
}

/** The stream's leader stamps a message, and the consumer's leader its failure (ms). */
const maxClockSkew = 5000;
