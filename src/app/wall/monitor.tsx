import type { DurationMs } from '#domain/base/time.ts';
import type { ConnectProblem } from '#domain/session/access/errors.ts';
import { Wall } from '#pages/wall/wall.tsx';
import { useCluster } from '#state/cluster/use-rows.ts';
import { useAccessDenial } from '#state/sign-in/service-access.ts';
import { useTranslation } from '#ui/translate.ts';
import type { ParameterFault, WallSettings } from '#widgets/wall/wall-settings.ts';
import { ClusterNames } from '#app/shell/cluster-names.tsx';
import { useWorstState } from '#app/shell/use-worst-state.ts';
import { livenessOf } from './liveness-of.ts';
import { Denied, NoData } from './obstacles.tsx';
import { Recovering } from './recovering.tsx';
import { reloadSafely } from './reload.ts';
import { Stage } from './stage.tsx';
import { useCondition } from './use-condition.ts';
import { useFindingsWatchdog } from './use-findings-watchdog.ts';
import { useNotices } from './use-notices.ts';
import { useRepeated } from './use-repeated.ts';

/** How long all must be calm before the wall looks for a new version, and how often it looks while it has no data (ms). */
const versionPause: Readonly<Record<'calm' | 'idle', DurationMs>> = { calm: 60_000, idle: 3000 };

export interface MonitorProps {
  readonly settings: WallSettings;
  readonly faults: readonly ParameterFault[];
  /** Without the service: the wall's own sign-in. */
  readonly signIn?: { readonly isStored: boolean | null; readonly problem: ConnectProblem | null };
}

const takeNewVersion = (signal: AbortSignal) => reloadSafely('newer', signal);
const startAgain = (signal: AbortSignal) => reloadSafely('any', signal);

/** The wall, or what keeps it from showing a cluster. */
export function Monitor({ settings, faults, signIn = { isStored: true, problem: null } }: MonitorProps) {
  const { t } = useTranslation();
  const denial = useAccessDenial();
  const cluster = useCluster();
  const condition = useCondition(signIn.problem);
  const notices = [...useNotices(faults), ...(signIn.isStored === false ? [t('wall-status:notice.notStored')] : [])];
  const liveness = cluster === null ? null : livenessOf(t, condition);

  const isCalm = useWorstState().mark === 'ok' && liveness?.state === 'live';
  const isIdle = liveness === null || condition.interruption === 'otherVersion' || condition.interruption === 'worker';
  const pause = isIdle ? versionPause.idle : isCalm ? versionPause.calm : null;
  // A reload would end a sign-in that is not stored.
  const mayReload = signIn.isStored === true;
  useRepeated(mayReload ? pause : null, takeNewVersion);
  useFindingsWatchdog(mayReload ? cluster : null, liveness, startAgain);

  return (
    <Stage>
      <Recovering mayReload={mayReload}>
        {denial !== null ? (
          <Denied denial={denial} />
        ) : liveness === null ? (
          <NoData condition={condition} problem={signIn.problem} notices={notices} />
        ) : (
          <ClusterNames>
            <Wall settings={settings} liveness={liveness} notices={notices} />
          </ClusterNames>
        )}
      </Recovering>
    </Stage>
  );
}
