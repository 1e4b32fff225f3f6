import type { AccountQueryError } from '#domain/account/queries.ts';
import type { OpError } from '#domain/session/access/errors.ts';
import { literal, shorten } from '#text/literal.ts';
import type { Translate } from '#ui/translate.ts';
import { describeOverBudget, describeServiceRefusal } from '#widgets/service-refusal.ts';

/** Why a request failed, as a complete sentence. */
export function failureReasonText(t: Translate, failure: AccountQueryError | OpError): string {
  if (!('kind' in failure)) return describeServiceRefusal(t, failure) ?? t('wizard:failure.engine');
  if (failure.kind === 'overBudget') return describeOverBudget(t, failure);
  const description = failure.kind === 'refused' ? shorten(literal(failure.description), 200) : '';
  return t(`wizard:failure.${failure.kind}`, { description });
}
