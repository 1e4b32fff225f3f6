import { literal, shorten } from '#text/literal.ts';
import { formatList } from '#text/locale.ts';
import { ButtonLink } from '#ui/button.tsx';
import { Notice } from '#ui/notice.tsx';
import { useTranslation } from '#ui/translate.ts';
import { nameInWidth } from '#widgets/text-width.ts';

/** The rest are one click away, on the page that each button leads to. */
const maxButtons = 3;

interface CoverageNoticeProps {
  /** The accounts whose advisories do not arrive, each with the address at which to set that up, if any. */
  readonly accounts: readonly { readonly name: string; readonly href: string | null }[];
  /** The list that is incomplete without them. */
  readonly list: 'events' | 'failedMessages';
}

/** Says what a list lacks without these accounts' advisories, and leads to the remedy. */
export function CoverageNotice({ accounts, list }: CoverageNoticeProps) {
  const { t } = useTranslation();
  const names = accounts.map(({ name }) => literal(name));
  const remedies = accounts.flatMap(({ name, href }) => (href === null ? [] : [{ name, href }]));
  return (
    <div data-testid="advisories-missing">
      <Notice
        tone="unknown"
        title={t(`activity:coverage.${list}.title`, { accounts: shorten(formatList(names), 200) })}
        actions={remedies.slice(0, maxButtons).map(({ name, href }) => (
          <ButtonLink key={href} href={href} size="small">
            {t('activity:coverage.setUp', { account: nameInWidth(name, 24) })}
          </ButtonLink>
        ))}
      >
        {t(`activity:coverage.${list}.${remedies.length > 0 ? 'remedy' : 'askProvider'}`)}
      </Notice>
    </div>
  );
}
