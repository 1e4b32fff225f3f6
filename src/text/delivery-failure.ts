import type { DeliveryFailure } from '#domain/session/installation/webhook-status.ts';
import type { Translate } from './translator.ts';

/** Why the webhook did not get a message, as a sentence. */
export function describeDeliveryFailure(t: Translate, failure: DeliveryFailure): string {
  switch (failure.kind) {
    case 'status':
    case 'redirect':
      return t(`webhook:cause.${failure.kind}`, { status: String(failure.status) });
    case 'network':
      return t('webhook:cause.network', { code: failure.code });
    case 'timeout':
    case 'file':
      return t(`webhook:cause.${failure.kind}`);
  }
}
