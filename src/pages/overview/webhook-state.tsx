import type { WebhookStatus } from '#domain/session/installation/webhook-status.ts';
import { useDocumentFlows } from '#state/flows.tsx';
import { useWebhook } from '#state/service/use-webhook.ts';
import { useMay } from '#state/sign-in/use-person.ts';
import { describeDeliveryFailure } from '#text/delivery-failure.ts';
import { formatAge } from '#text/format.ts';
import { joinFacts, withLabel } from '#text/locale.ts';
import { Mark } from '#ui/mark.tsx';
import { Notice } from '#ui/notice.tsx';
import { useTranslation } from '#ui/translate.ts';
import { useNow } from '#ui/use-now.ts';
import { ManualLink } from '#widgets/manual-link.tsx';

/** For the top of the page, where it is seen. Empty unless deliveries fail. */
export function WebhookWarning() {
  const { t } = useTranslation();
  const state = useWebhook();
  if (state === null || typeof state === 'string' || !state.isFailing || state.lastFailure === null) return null;
  return (
    <Notice tone="warn" title={t('webhook:failing')}>
      <p>{describeDeliveryFailure(t, state.lastFailure.cause)}</p>
    </Notice>
  );
}

/** Whether anyone is notified while no page is open. */
export function WebhookLine() {
  const { t } = useTranslation();
  const state = useWebhook();
  const { WebhookTest } = useDocumentFlows();
  const mayTest = useMay('testWebhook');
  if (state === null) return null;
  return (
    <div data-testid="webhook" className="type-small flex flex-wrap items-center gap-x-3 gap-y-2 text-text-2">
      {typeof state === 'string' ? (
        <>
          <p>{state === 'none' ? t('webhook:none') : t('webhook:unknown')}</p>
          <ManualLink section="webhook" />
        </>
      ) : (
        <>
          <Deliveries status={state} />
          {WebhookTest !== undefined && mayTest && <WebhookTest />}
        </>
      )}
    </div>
  );
}

function Deliveries({ status }: { readonly status: WebhookStatus }) {
  const { t } = useTranslation();
  const now = useNow();
  const { level, isFailing, lastSuccess, lastFailure, waiting, dropped } = status;
  const facts = [
    t(`webhook:level.${level}`),
    lastSuccess === null ? t('webhook:noSuccess') : t('webhook:lastSuccess', { age: formatAge(now - lastSuccess) }),
    waiting > 0 ? t('webhook:waiting', { count: waiting }) : '',
    dropped > 0 ? t('webhook:dropped', { count: dropped }) : '',
    lastFailure === null
      ? ''
      : withLabel(
          t('webhook:lastFailure', { age: formatAge(now - lastFailure.at) }),
          describeDeliveryFailure(t, lastFailure.cause),
        ),
  ];
  return (
    <p className="flex gap-2">
      <Mark tone={isFailing ? 'warn' : lastSuccess === null ? 'unknown' : 'ok'} className="mt-0.5" />
      {joinFacts(facts)}
    </p>
  );
}
