import type { CopyRisk, StreamAtRisk } from '../domain/actions/preconditions/copy-risk';
import type { Detour } from '../domain/actions/commands/detour';
import type { StreamOnDetour } from '../domain/actions/preconditions/detour';
import type { StreamModel } from '../domain/cluster/model/cluster-model';
import { nameList } from '../text/name-list';
import { Notice } from '../ui/notice';
import { useTranslation } from '../ui/translate';

/** Maximum streams named for each risk; the rest are counted. */
const maxNamesShown = 6;

/** Says why a change of one stream is refused, and what to do instead. */
export function CopyRiskNotice({ risk }: { readonly risk: CopyRisk }) {
  const { t } = useTranslation();
  return (
    <Notice tone="warn" title={t('moves:risk.refused')}>
      {t(`refusals:${risk}`)}
    </Notice>
  );
}

/** Says which temporary settings make a change of one stream safe. */
export function DetourNotice({ detour }: { readonly detour: Detour }) {
  const { t } = useTranslation();
  return (
    <Notice tone="unknown" title={t('moves:detour.title')}>
      <p>{t(`moves:detour.${detour}`)}</p>
      <p>{t('moves:detour.interrupted')}</p>
    </Notice>
  );
}

/** Names the streams to which a run gives temporary settings, with a notice for each kind. */
export function StreamsOnDetour({ streams }: { readonly streams: readonly StreamOnDetour[] }) {
  const { t } = useTranslation();
  return [...new Set(streams.map(({ detour }) => detour))].map((detour) => {
    const names = [...new Set(streams.filter((one) => one.detour === detour).map(nameOf))];
    return (
      <Notice key={detour} tone="unknown" title={t('moves:detour.streams', { count: names.length })}>
        <p className="text-text wrap-anywhere">{nameList(t, names, maxNamesShown)}</p>
        <p>{t(`moves:detour.${detour}`)}</p>
      </Notice>
    );
  });
}

function nameOf({ stream }: { readonly stream: StreamModel }): string {
  return `${stream.accountName}/${stream.name}`;
}

/** Names the streams that a run does not move, with a notice for each reason. */
export function StreamsAtRisk({ streams }: { readonly streams: readonly StreamAtRisk[] }) {
  const { t } = useTranslation();
  return [...new Set(streams.map(({ risk }) => risk))].map((risk) => {
    const names = streams.filter((one) => one.risk === risk).map(nameOf);
    return (
      <Notice key={risk} tone="warn" title={t('moves:risk.leftOut', { count: names.length })}>
        <p className="text-text wrap-anywhere">{nameList(t, names, maxNamesShown)}</p>
        <p>{t(`refusals:${risk}`)}</p>
      </Notice>
    );
  });
}
