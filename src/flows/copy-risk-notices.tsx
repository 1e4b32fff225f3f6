import type { BackupObstacle } from '#domain/actions/commands/refusal.ts';
import type { CopyRisk, StreamAtRisk } from '#domain/actions/preconditions/copy-risk.ts';
import { detourObstacle } from '#domain/actions/preconditions/detour.ts';
import { streamPlace, type StreamKey } from '#domain/base/ids.ts';
import type { StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { useStream } from '#state/cluster/use-streams.ts';
import { nameList } from '#text/name-list.ts';
import { Notice } from '#ui/notice.tsx';
import { useTranslation } from '#ui/translate.ts';
import { AccountSignIn } from './access/account-sign-in.tsx';
import { PlanRefusal } from './plan/plan-answer.tsx';

/** Maximum streams named for each risk; the rest are counted. */
const maxNamesShown = 6;

/** Says why a change of one stream is refused, and what to do instead. */
export function CopyRiskRefusal({
  risk,
  stream,
}: {
  readonly risk: CopyRisk | BackupObstacle;
  readonly stream: StreamKey;
}) {
  const { t } = useTranslation();
  const row = useStream(stream);
  const obstacle = risk === 'interestAtRisk' && row ? detourObstacle(row) : null;
  const hasObstacle = obstacle !== null && obstacle !== 'notReady';
  return (
    <PlanRefusal title={t('moves:risk.refused')} reason={t(hasObstacle ? 'moves:obstacle.lead' : `refusals:${risk}`)}>
      {hasObstacle && <p>{t(`moves:obstacle.${obstacle}`)}</p>}
      {hasObstacle && row && row.replicas.length > 2 && <p>{t('moves:obstacle.follower')}</p>}
      {risk === 'backupNeedsConnection' && <AccountSignIn isMain account={streamPlace(stream).account} />}
    </PlanRefusal>
  );
}

/** Names the streams to which a run gives temporary settings. */
export function StreamsOnDetour({ streams }: { readonly streams: readonly StreamModel[] }) {
  const { t } = useTranslation();
  return (
    streams.length > 0 && (
      <Notice tone="unknown" title={t('moves:detour.streams', { count: streams.length })}>
        <p className="text-text wrap-anywhere">{nameList(t, streams.map(nameOf), maxNamesShown)}</p>
        <p>{t('moves:detour.risk')}</p>
      </Notice>
    )
  );
}

function nameOf(stream: StreamModel): string {
  return `${stream.accountName}/${stream.name}`;
}

/** Names the streams that a run does not move, with a notice for each reason. */
export function StreamsAtRisk({ streams }: { readonly streams: readonly StreamAtRisk[] }) {
  const { t } = useTranslation();
  return [...new Set(streams.map(({ risk }) => risk))].map((risk) => {
    const names = streams.filter((one) => one.risk === risk).map(({ stream }) => nameOf(stream));
    return (
      <Notice key={risk} tone="warn" title={t('moves:risk.leftOut', { count: names.length })}>
        <p className="text-text wrap-anywhere">{nameList(t, names, maxNamesShown)}</p>
        <p>{t(`refusals:${risk}`)}</p>
      </Notice>
    );
  });
}
