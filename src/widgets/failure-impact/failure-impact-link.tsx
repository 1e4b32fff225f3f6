import { FlaskConical } from 'lucide-react';
import { ButtonLink } from '#ui/button.tsx';
import { useTranslation } from '#ui/translate.ts';

/** Links to the failure impact of some servers. `href` comes from `paths.whatIf`. */
export function FailureImpactLink({ href }: { readonly href: string }) {
  const { t } = useTranslation();
  return (
    <ButtonLink href={href} size="small" data-testid="what-if-link">
      <FlaskConical size={13} strokeWidth={1.75} aria-hidden />
      {t('what-if:link')}
    </ButtonLink>
  );
}
