import type { OverBudget } from '#domain/account/content-budget.ts';
import type { OpError } from '#domain/session/access/errors.ts';
import { formatBytes } from '#text/format.ts';
import type { Translate } from '#ui/translate.ts';

/** Why the service has not run a request, as a sentence. `null`: the error is of another kind. */
export function describeServiceRefusal(t: Translate, error: OpError): string | null {
  if (error.code === 'forbidden') return t(`shell:needsRole.${error.role}`);
  if (error.code === 'refused' && (error.reason === 'auditNotSaved' || error.reason === 'auditNotTaken'))
    return t(`client:notSent.${error.reason}`);
  return error.code === 'malformed' || error.code === 'tooMany' ? t(`shell:notRun.${error.code}`) : null;
}

export function describeOverBudget(t: Translate, { of, limitBytes }: OverBudget): string {
  return t(`shell:overBudget.${of}`, { limit: formatBytes(limitBytes) });
}
