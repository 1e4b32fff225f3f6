import { itemStates, toStaleReadiness, type Readiness } from '#domain/cluster/diagnosis/report/readiness.ts';
import { serverSubject } from '#domain/cluster/diagnosis/subjects.ts';
import { useRow } from '#state/engine/use-topic.ts';
import { useTenant } from '#state/sign-in/use-tenant.ts';
import { useClusterKey } from '#state/use-page-search.ts';
import { paths } from '#text/paths.ts';
import { notJudgedTexts, reportItems, reportSummary } from '#text/report/report-items.ts';
import { ReportNames } from '#text/report/report-names.ts';
import { Page } from '#ui/page.tsx';
import { Panel } from '#ui/panel.tsx';
import { Skeleton } from '#ui/skeleton.tsx';
import { useTranslation } from '#ui/translate.ts';
import { ItemList } from './item-list.tsx';
import { SaveReport } from './save-report.tsx';

/** Whether the cluster is fit for production: what has failed, what could not be checked, and what has passed. */
export function ReportPage() {
  const { t } = useTranslation();
  const cluster = useClusterKey();
  const isTenant = useTenant() !== null;
  const readiness = useRow('readiness', {}, toStaleReadiness);
  if (readiness === null) {
    return (
      <Page title={t('report:title')}>
        <Skeleton label={t('model:loading')} lines={8} />
      </Page>
    );
  }
  const items = reportItems(t, readiness, new ReportNames(false));
  const hrefs = hrefsByName(cluster, readiness);
  return (
    <Page title={t('report:title')} lead={reportSummary(t, items)} actions={<SaveReport readiness={readiness} />}>
      {itemStates.map((state) => (
        <ItemList key={state} state={state} items={items.filter((item) => item.state === state)} hrefs={hrefs} />
      ))}
      <Panel title={t('report:notJudged.title')}>
        <ul className="flex list-disc flex-col gap-1 pl-4 text-text-2">
          {notJudgedTexts(t, isTenant).map((text) => (
            <li key={text}>{text}</li>
          ))}
        </ul>
      </Panel>
      <p className="type-small text-text-3">{t('report:contents')}</p>
    </Page>
  );
}

function hrefsByName(cluster: string, { items }: Readiness): ReadonlyMap<string, string> {
  const subjects = items.flatMap(({ findings, flaws }) => [
    ...findings.flatMap((finding) => finding.subjects),
    ...flaws.flatMap(({ servers }) => servers.map(serverSubject)),
  ]);
  return new Map(
    subjects.flatMap((one) =>
      one.kind === 'cluster'
        ? []
        : [[one.name, one.kind === 'account' ? paths.account(cluster, one.account) : paths.subject(cluster, one)]],
    ),
  );
}
