import { X } from 'lucide-react';
import { useMemo } from 'react';
import type { ServerName } from '#domain/base/ids.ts';
import { hasIssue } from '#domain/cluster/topology/tally.ts';
import { topologyIssues, type TopologyIssue } from '#domain/cluster/topology/topology-issues.ts';
import type { TopologyLink, TopologyModel } from '#domain/cluster/topology/topology-model.ts';
import { useClusterKey } from '#state/use-page-search.ts';
import { formatCount } from '#text/format.ts';
import { literal } from '#text/literal.ts';
import { withLabel } from '#text/locale.ts';
import { paths } from '#text/paths.ts';
import { Button, IconButton } from '#ui/button.tsx';
import { Mark } from '#ui/mark.tsx';
import { Panel } from '#ui/panel.tsx';
import { useTranslation } from '#ui/translate.ts';
import { Name } from '#widgets/name.tsx';
import { LinkDetails } from '#widgets/topology/link-details.tsx';
import { useLinkTexts } from '#widgets/topology/link-text.ts';

interface SidePanelProps {
  readonly topology: TopologyModel;
  readonly selected: readonly ServerName[];
  readonly link: TopologyLink | null;
  readonly onSelect: (servers: readonly ServerName[]) => void;
  readonly onLink: (link: TopologyLink | null) => void;
}

/** Maximum link issues listed. The rest are in the table. */
const maxIssuesShown = 10;

/** Shows the graph's selection and the link issues. */
export function SidePanel({ topology, selected, link, onSelect, onLink }: SidePanelProps) {
  const { t } = useTranslation();
  const { name } = useLinkTexts();
  return (
    <div className="flex min-w-0 flex-col gap-4">
      {selected.length > 0 && <Chosen selected={selected} onSelect={onSelect} />}
      {link !== null && (
        <Panel
          title={<bdi>{name(link)}</bdi>}
          meta={t(`topology:kind.${link.kind}`)}
          right={
            <IconButton
              label={t('topology:close')}
              onClick={() => {
                onLink(null);
              }}
            >
              <X size={14} aria-hidden />
            </IconButton>
          }
        >
          <LinkDetails link={link} />
        </Panel>
      )}
      <LinkIssues topology={topology} onSelect={onSelect} onLink={onLink} />
    </div>
  );
}

function Chosen({ selected, onSelect }: Pick<SidePanelProps, 'selected' | 'onSelect'>) {
  const { t } = useTranslation();
  const cluster = useClusterKey();
  return (
    <Panel
      title={t('topology:selected', { count: selected.length })}
      right={
        <Button size="small" look="quiet" onClick={() => onSelect([])}>
          {t('topology:clear')}
        </Button>
      }
    >
      <ul className="flex flex-wrap gap-x-3 gap-y-1" data-testid="topology-chosen">
        {selected.map((server) => (
          <li key={server}>
            <a href={paths.server(cluster, server)} className="underline underline-offset-2">
              <Name text={server} />
            </a>
          </li>
        ))}
      </ul>
    </Panel>
  );
}

type LinkIssuesProps = Pick<SidePanelProps, 'topology' | 'onSelect' | 'onLink'>;

/** Clicking a row opens its link or selects its server. */
function LinkIssues({ topology, onSelect, onLink }: LinkIssuesProps) {
  const { t } = useTranslation();
  const { links } = topology;
  const issues = useMemo(() => topologyIssues(links), [links]);
  const follow = (issue: TopologyIssue) => {
    if (issue.kind === 'link') onLink(issue.link);
    else onSelect([issue.server]);
  };
  return (
    <Panel title={t('topology:problems')} meta={formatCount(links.filter(hasIssue).length)} padding="none">
      {issues.length === 0 ? (
        <p className="px-3 py-3 text-text-2">{t('topology:noProblemsFound')}</p>
      ) : (
        <ul className="py-1">
          {issues.slice(0, maxIssuesShown).map((issue) => (
            <li key={issue.kind === 'link' ? issue.link.key : `${issue.server} ${issue.trouble}`}>
              <button
                type="button"
                className="flex min-h-7 w-full items-center gap-2 px-3 text-left hover:bg-raised focus-visible:focus-ring-inset pointer-coarse:min-h-10"
                onClick={() => follow(issue)}
              >
                <Mark tone={issue.mark} size={10} />
                <LinkIssueText odd={issue} />
              </button>
            </li>
          ))}
        </ul>
      )}
      {issues.length > maxIssuesShown && (
        <p className="type-small border-t border-line px-3 py-2 text-text-3">
          {t('topology:more', { more: issues.length - maxIssuesShown })}
        </p>
      )}
    </Panel>
  );
}

function LinkIssueText({ odd: issue }: { readonly odd: TopologyIssue }) {
  const { t } = useTranslation();
  const { name, state } = useLinkTexts();
  const [what, how] =
    issue.kind === 'link'
      ? [name(issue.link), state(issue.link)]
      : [
          literal(issue.server),
          withLabel(t('topology:linkCount', { count: issue.links.length }), t(`topology:state.${issue.trouble}`)),
        ];
  return (
    <>
      <bdi className="min-w-0 py-1">{what}</bdi>
      <span className="type-small ml-auto shrink-0 text-text-2">{how}</span>
    </>
  );
}
