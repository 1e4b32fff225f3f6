import { History } from 'lucide-react';
import { ButtonLink } from '../../ui/button';
import { useTranslation } from '../../ui/translate';

/** Leads from a stream, consumer or server to its own activity. */
export function ActivityLink({ href }: { readonly href: string }) {
  const { t } = useTranslation();
  return (
    <ButtonLink href={href} data-testid="activity-link">
      <History size={14} aria-hidden />
      {t('activity:link')}
    </ButtonLink>
  );
}
