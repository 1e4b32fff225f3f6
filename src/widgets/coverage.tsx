import { useTranslation } from '#ui/translate.ts';

/** Leads to the one place that says what more access would bring. `null`: that is up to a provider. */
export function MoreAccessLink({ href }: { readonly href: string | null }) {
  const { t } = useTranslation();
  if (href === null) return null;
  return (
    <a href={href} className="whitespace-nowrap text-accent underline">
      {t('model:coverage.more')}
    </a>
  );
}

/** What Conclave's access leaves unknown. */
export function CoverageNote({ text, href }: { readonly text: string; readonly href: string | null }) {
  return (
    <span data-testid="coverage" className="type-small block wrap-anywhere text-text-2">
      {text} <MoreAccessLink href={href} />
    </span>
  );
}
