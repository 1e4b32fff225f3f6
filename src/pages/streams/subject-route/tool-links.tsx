import type { AccountId } from '#domain/base/ids.ts';
import { toolsFor, useSubjectTools } from '#state/live-subjects/use-tools.ts';
import { useClusterKey } from '#state/use-page-search.ts';
import { paths } from '#text/paths.ts';
import { ButtonLink } from '#ui/button.tsx';
import { useTranslation } from '#ui/translate.ts';

/** Leads to watching the subject, to a request and to a trace, as far as this page may. */
export function ToolLinks({ subject, account }: { readonly subject: string; readonly account: AccountId | null }) {
  const { t } = useTranslation();
  const cluster = useClusterKey();
  return toolsFor(useSubjectTools(), subject).map((tool) => (
    <ButtonLink key={tool} size="small" href={paths.liveSubject(cluster, { tool, account: account ?? '', subject })}>
      {t(`live-subjects:${tool}.tab`)}
    </ButtonLink>
  ));
}
