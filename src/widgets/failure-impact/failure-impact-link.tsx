import { FlaskConical } from 'lucide-react';
import { ButtonLink } from '../../ui/button';
import { useTranslation } from '../../ui/translate';

/** Leads to what the loss of some servers would mean; `href` as `paths.whatIf` makes it. */
export function FailureImpactLink({ href }: { readonly href: string }) {
  const { t } = useTranslation();
  return (
    <ButtonLink href={href} size="small" data-testid="what-if-link">
      <FlaskConical size={13} strokeWidth={1.75} aria-hidden />
      {t('what-if:link')}
    </ButtonLink>
  );
}
