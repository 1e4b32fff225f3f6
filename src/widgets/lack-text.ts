import type { Lack } from '#domain/session/access/grants.ts';
import type { Translate } from '#ui/translate.ts';

/** Why something is not offered, as a sentence. */
export function describeLack(t: Translate, lack: Lack): string {
  if (lack.kind === 'role') return t(`shell:needsRole.${lack.role}`);
  return lack.kind === 'scope' ? t('rights:lack.scope', { scope: lack.scope }) : t(`rights:lack.${lack.kind}`);
}
