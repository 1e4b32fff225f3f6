import { clsx } from 'clsx';
import { useId } from 'react';
import { isStandalone } from '#domain/actions/maintenance/blockers.ts';
import { maintenanceModes, type MaintenanceMode } from '#domain/actions/maintenance/maintenance.ts';
import { newHomes } from '#domain/actions/maintenance/replacement.ts';
import type { EvacuationCluster } from '#domain/actions/evacuation/evacuation.ts';
import { isChanging, peersOf } from '#domain/actions/preconditions/group.ts';
import type { ServerName } from '#domain/base/ids.ts';
import type { ServerModel } from '#domain/cluster/model/cluster-model.ts';
import { useMutedServers } from '#state/cluster/use-muted-servers.ts';
import { useCluster } from '#state/cluster/use-rows.ts';
import { literal } from '#text/literal.ts';
import { Button } from '#ui/button.tsx';
import { Notice } from '#ui/notice.tsx';
import { Page } from '#ui/page.tsx';
import { Skeleton } from '#ui/skeleton.tsx';
import { useTranslation } from '#ui/translate.ts';
import { OmittedConsumers } from '#widgets/poll-coverage.tsx';
import { ServerMuteNotice } from '#widgets/server-mute.tsx';
import { AddServer } from '#flows/replacement/add-server.tsx';
import { ReplacementPage } from '#flows/replacement/replacement-page.tsx';
import { CancelMute } from './cancel-mute.tsx';
import { Comparison } from './comparison.tsx';
import { CurrentStep } from './current-step.tsx';
import { SecondFailures, StoppingAssets } from './impact-panels.tsx';
import { RestartOrder } from './restart-order.tsx';
import { StandaloneStop } from './standalone-stop.tsx';
import { StepList } from './step-list.tsx';
import { useMaintenance, type MaintenanceState } from './use-maintenance.ts';

export interface MaintenancePageProps {
  /** `null`: a rolling restart. */
  readonly server: ServerName | null;
  readonly defaultMode: MaintenanceMode;
}

/** Takes a server out of service and back, with steps that the cluster's state unlocks. */
export function MaintenancePage({ server: name, defaultMode }: MaintenancePageProps) {
  const { t } = useTranslation();
  const clusterRow = useCluster();
  const state = useMaintenance(name, defaultMode);
  const hasBegun = state?.choices.since != null;
  const isSettled = state !== null && (state.current === null || state.current.id === 'balance');
  const isNoneChosen = state !== null && !hasBegun && state.order.length > 0 && state.server === null;
  const alone = state && standaloneServerOf(state);
  if (alone === null && name !== null && state?.isReplacement) return <ReplacementPage name={name} state={state} />;
  return (
    <Page
      title={name === null ? t('maintenance:restart.title') : t('maintenance:title', { server: literal(name) })}
      lead={name === null ? t('maintenance:restart.lead') : undefined}
      actions={
        hasBegun && (
          <Button onClick={() => void state.cancel()}>{t(isSettled ? 'maintenance:again' : 'actions:cancel')}</Button>
        )
      }
    >
      <OmittedConsumers cluster={clusterRow} />
      {state === null ? (
        <Skeleton label={t('model:loading')} lines={8} />
      ) : alone !== null ? (
        <>
          <StandaloneStop server={alone} />
          {state.impact !== null && <StoppingAssets state={state} server={alone} impact={state.impact} />}
        </>
      ) : (
        <>
          <OtherMutes name={name} state={state} />
          {name === null && <RestartOrder state={state} />}
          {isNoneChosen ? (
            <Notice tone="unknown" title={t('maintenance:restart.noneChosen')} announce />
          ) : (
            <div
              className="grid gap-x-6 gap-y-4 @3xl:grid-cols-[16rem_minmax(0,1fr)]"
              data-testid="check-list"
              data-state={state.current === null ? 'ended' : hasBegun ? 'open' : 'plan'}
            >
              <div className="flex min-w-0 flex-col gap-4 @3xl:col-start-2">
                <CurrentStep
                  state={state}
                  name={name ?? state.server?.name ?? null}
                  choices={
                    <>
                      {name !== null && <ModeChoice name={name} state={state} />}
                      {state.choices.mode === 'remove' && state.server !== null && (
                        <MissingServer cluster={state.cluster} server={state.server} />
                      )}
                    </>
                  }
                />
                {isSettled && <Comparison state={state} />}
                {!isSettled && state.cluster.link === 'live' && state.server !== null && state.impact !== null && (
                  <>
                    <StoppingAssets key={state.server.name} state={state} server={state.server} impact={state.impact} />
                    <SecondFailures cluster={state.cluster} server={state.server} />
                  </>
                )}
              </div>
              <StepList state={state} name={name ?? state.server?.name ?? null} />
            </div>
          )}
        </>
      )}
    </Page>
  );
}

/** `null` also while the server's state is unknown, which the steps say. */
function standaloneServerOf({ cluster, server }: MaintenanceState): ServerModel | null {
  const isKnown = cluster.link === 'live' && server !== null && server.presence.kind !== 'unknown';
  return isKnown && isStandalone(cluster, server.domain) ? server : null;
}

/** The mutes of a maintenance that was left, or that runs on another page. The list of steps shows this page's own. */
function OtherMutes({ name, state }: { readonly name: ServerName | null; readonly state: MaintenanceState }) {
  const own = state.mute === null ? null : state.server?.name;
  return useMutedServers()
    .filter(({ server }) => server !== own && (name === null || server === name))
    .map((mute) => (
      <ServerMuteNotice key={mute.server} mute={mute}>
        <CancelMute server={mute.server} />
      </ServerMuteNotice>
    ));
}

/** Says before the first step what would block a later one. */
function MissingServer({
  cluster,
  server: { name },
}: {
  readonly cluster: EvacuationCluster;
  readonly server: ServerModel;
}) {
  const { t } = useTranslation();
  const held = cluster.streams.filter((one) => !isChanging(one) && peersOf(one).includes(name));
  const { homeless } = newHomes(cluster, cluster.link === 'live' ? held : [], name);
  return (
    homeless.length > 0 && (
      <Notice tone="warn" title={t('replace:add.title')}>
        <AddServer homeless={homeless} />
      </Notice>
    )
  );
}

function ModeChoice({ name, state }: { readonly name: ServerName; readonly state: MaintenanceState }) {
  const { t } = useTranslation();
  const group = useId();
  return (
    // The mute depends on the mode, so it cannot change once the server is prepared.
    <fieldset className="grid min-w-0 gap-2 @xl:grid-cols-3" disabled={state.mute !== null}>
      <legend className="sr-only">{t('maintenance:mode.label')}</legend>
      {maintenanceModes.map((mode) => (
        <label
          key={mode}
          className={clsx(
            'flex items-start gap-2.5 rounded-panel px-3 py-2',
            mode === state.choices.mode && 'bg-raised',
          )}
        >
          <input
            type="radio"
            name={group}
            className="mt-1 accent-accent"
            checked={mode === state.choices.mode}
            onChange={() => state.chooseMode(mode)}
          />
          <span className="min-w-0 wrap-anywhere">
            <span className="type-strong block">{t(`maintenance:mode.${mode}`)}</span>
            <span className="text-text-2">{t(`maintenance:modeHelp.${mode}`, { server: literal(name) })}</span>
          </span>
        </label>
      ))}
    </fieldset>
  );
}
