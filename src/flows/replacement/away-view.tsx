import { useState } from 'react';
import type { AwayServer } from '#domain/actions/maintenance/replacement.ts';
import { streamPlace } from '#domain/base/ids.ts';
import { nameList } from '#text/name-list.ts';
import { Button } from '#ui/button.tsx';
import { Notice } from '#ui/notice.tsx';
import { Panel } from '#ui/panel.tsx';
import { useTranslation } from '#ui/translate.ts';
import { HostStep } from '#flows/maintenance/host-step.tsx';
import { OutcomeView, SendingStatus } from '#flows/command-run-parts.tsx';
import { CommandPlan } from '#flows/plan/command-plan.tsx';
import { PlanPlace } from '#flows/plan/plan-drawer.tsx';
import { useCommandRun, type CommandRunState } from '#flows/use-command-run.ts';
import { AddServer } from './add-server.tsx';

const maxNamesShown = 4;

/** The two ways on: the server starts again, or it is removed. */
export function AwayView({ away }: { readonly away: AwayServer }) {
  const { t } = useTranslation();
  const { domain, target, homeless, takers, isAlone } = away;
  const consumers = away.consumers.map(({ stream, name }) => `${streamPlace(stream).name}/${name}`);
  const run = useCommandRun({ kind: 'serverRemove', domain, target, givenUp: { streams: 0, accounts: [] } });
  const [isWithout, setWithout] = useState(false);
  const effect = run.plan?.effect.kind === 'serverGoes' ? run.plan.effect : null;
  const lost = effect?.lost.map(({ account, name }) => `${account}/${name}`) ?? [];
  return (
    <div className="grid items-start gap-x-8 gap-y-4 @3xl:grid-cols-[minmax(0,2fr)_minmax(0,3fr)]">
      <Panel title={t('replace:returns.title')}>
        <div className="flex flex-col gap-2">
          <p>{t('replace:returns.withDisk')}</p>
          <p>{t(isAlone ? 'replace:returns.empty' : 'replace:returns.emptyWithOthers')}</p>
          {lost.length > 0 && (
            <p className="text-crit-ink">{t('replace:returns.lost', { streams: nameList(t, lost, maxNamesShown) })}</p>
          )}
          {consumers.length > 0 && (
            <p className="text-warn-ink">
              {t('replace:returns.consumers', { consumers: nameList(t, consumers, maxNamesShown) })}
            </p>
          )}
          {effect !== null && effect.unknownAccounts.length > 0 && (
            <p className="text-warn-ink">{t('replace:returns.unknown')}</p>
          )}
          {target.kind === 'server' && <HostStep task="start" server={target.name} mode="restart" />}
        </div>
      </Panel>
      <Panel title={t('replace:gone.title')} right={<PlanPlace target={{ domain }} />}>
        <div data-testid="removal" className="flex flex-col gap-3">
          {homeless.length > 0 && !isWithout ? (
            <>
              <h3 className="type-strong">{t('replace:add.title')}</h3>
              <AddServer homeless={homeless} />
              <div>
                <Button onClick={() => setWithout(true)}>{t('replace:add.without')}</Button>
              </div>
            </>
          ) : (
            <>
              {homeless.length === 0 && takers.length > 0 && (
                <Notice tone="ok" title={t('replace:gone.takers', { servers: nameList(t, takers, maxNamesShown) })} />
              )}
              <Removal run={run} />
            </>
          )}
        </div>
      </Panel>
    </div>
  );
}

/** The page moves on once the meta group shows the removal, so an outcome stays only if it is a failure. */
function Removal({ run }: { readonly run: CommandRunState }) {
  const { phase, send, again } = run;
  const { t } = useTranslation();
  if (phase.kind === 'sending') return <SendingStatus isSent={phase.isSent} />;
  if (phase.kind === 'done')
    return (
      <>
        <OutcomeView answer={phase.answer} />
        <div>
          <Button onClick={again}>{t('bulk:checkAgain')}</Button>
        </div>
      </>
    );
  return <CommandPlan run={run} onConfirm={(agreed) => void send(agreed)} />;
}
