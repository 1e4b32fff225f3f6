import { useState } from 'react';
import type { DurationMs } from '#domain/base/time.ts';
import { requestWebhook } from '#state/service/use-webhook.ts';
import { Button } from '#ui/button.tsx';
import { useTranslation } from '#ui/translate.ts';

/** Longer than the service waits for the receiver (ms). */
const timeout: DurationMs = 15_000;

/** Has the service send a test message to its webhook. */
export function WebhookTest() {
  const { t } = useTranslation();
  const [outcome, setOutcome] = useState<'sending' | 'delivered' | 'failed' | 'unknown' | null>(null);
  const send = async () => {
    setOutcome('sending');
    const state = await requestWebhook('POST', timeout);
    setOutcome(typeof state === 'string' ? 'unknown' : state.isFailing ? 'failed' : 'delivered');
  };
  return (
    <span className="flex flex-wrap items-center gap-x-2 gap-y-1">
      <Button
        size="small"
        refused={outcome === 'sending' ? t('webhook:test.sending') : undefined}
        onClick={() => void send()}
      >
        {t('webhook:test.send')}
      </Button>
      <span role="status" className="empty:sr-only">
        {outcome !== null && t(`webhook:test.${outcome}`)}
      </span>
    </span>
  );
}
