import { History } from 'lucide-react';
import { ButtonLink } from '#ui/button.tsx';
import { useTranslation } from '#ui/translate.ts';

/** Leads from a consumer or server to its own activity. */
export function ActivityLink({ href, isQuiet = false }: { readonly href: string; readonly isQuiet?: boolean }) {
  const { t } = useTranslation();
  return (
    <ButtonLink href={href} look={isQuiet ? 'quiet' : 'normal'}>
      <History size={14} aria-hidden />
      <span className={isQuiet ? '@max-2xl:sr-only' : undefined}>{t('activity:link')}</span>
    </ButtonLink>
  );
}
