import { useState, type ReactNode } from 'react';
import { accountId, consumerName, domainName, streamName } from '#domain/base/ids.ts';
import { paths } from '#text/paths.ts';
import { Chip } from '#ui/chip.tsx';
import { Panel } from '#ui/panel.tsx';
import { Segmented } from '#ui/segmented.tsx';
import { useTranslation } from '#ui/translate.ts';
import type { DemoControl, ShopFault } from '#state/demo/demo-control.ts';
import { CommandButton, PageLink, type DemoListProps } from './parts.tsx';

const stream = (account: string, name: string) => ({
  domain: domainName(''),
  account: accountId(account),
  name: streamName(name),
});

/** The page on which each fault shows best. */
const places = {
  kill: (cluster: string) => paths.overview(cluster),
  freeze: (cluster: string) => paths.overview(cluster),
  'slow-worker': (cluster: string) => paths.consumer(cluster, stream('ORDERS', 'ORDERS'), consumerName('packing')),
  'failing-message': (cluster: string) =>
    paths.consumer(cluster, stream('ORDERS', 'PAYMENTS'), consumerName('charging')),
  'damaged-replica': (cluster: string) => paths.streamTab(cluster, stream('APP', 'CATALOG'), 'replicas'),
};

export function FaultList({ control, state }: DemoListProps) {
  const { t } = useTranslation();
  return (
    <>
      <p className="text-text-2">{t('demo:faults.lead')}</p>
      <ServerFault control={control} state={state} cause="kill" mend="start" result="stopped" />
      <ServerFault control={control} state={state} cause="freeze" mend="thaw" result="frozen" />
      {state.faults.map((fault) => (
        <ShopFaultCard key={fault.name} control={control} fault={fault} />
      ))}
      {state.faults.length < 3 && <p className="text-text-2">{t('demo:faults.fewer')}</p>}
    </>
  );
}

interface ServerFaultProps extends DemoListProps {
  readonly cause: 'kill' | 'freeze';
  readonly mend: 'start' | 'thaw';
  readonly result: 'stopped' | 'frozen';
}

/** The button of the chosen server changes from causing to mending, so that the focus stays on it. */
function ServerFault({ control, state: { servers }, cause, mend, result }: ServerFaultProps) {
  const { t } = useTranslation();
  const [wanted, setWanted] = useState<string | null>(null);
  const choices = servers.filter(({ state }) => state === 'running' || state === result);
  const affected = servers.filter(({ state }) => state === result);
  const chosen = choices.find(({ name }) => name === wanted) ?? affected[0] ?? choices[2] ?? choices[0];
  const others = affected.filter((server) => server !== chosen);
  const button = (action: typeof cause | typeof mend, server: string, key: string) => (
    <CommandButton
      key={key}
      control={control}
      command={{ action, server }}
      label={t(`demo:server.${action}`, { server })}
    />
  );
  return (
    <FaultCard name={cause} isActive={affected.length > 0}>
      <div className="w-full">
        <Segmented
          label={t('demo:faults.server')}
          current={chosen?.name ?? null}
          options={choices.map(({ name }) => ({ id: name, label: name }))}
          onChoose={setWanted}
        />
      </div>
      {chosen !== undefined && button(chosen.state === result ? mend : cause, chosen.name, '')}
      {others.map(({ name }) => button(mend, name, name))}
    </FaultCard>
  );
}

function ShopFaultCard({ control, fault }: { readonly control: DemoControl; readonly fault: ShopFault }) {
  const { t } = useTranslation();
  const action = fault.isActive ? 'mend' : 'cause';
  return (
    <FaultCard name={fault.name} isActive={fault.isActive}>
      <CommandButton
        control={control}
        command={{ action, fault: fault.name }}
        label={t(`demo:fault.${fault.name}.${action}`)}
      />
    </FaultCard>
  );
}

interface FaultCardProps {
  readonly name: keyof typeof places;
  readonly isActive: boolean;
  readonly children: ReactNode;
}

function FaultCard({ name, isActive, children }: FaultCardProps) {
  const { t } = useTranslation();
  const status = (
    <span role="status">
      <Chip tone={isActive ? 'warn' : undefined}>{isActive ? t('demo:faults.active') : t('demo:faults.inactive')}</Chip>
    </span>
  );
  return (
    <Panel title={t(`demo:fault.${name}.title`)} right={status}>
      <p className="text-text-2">{t(`demo:fault.${name}.body`)}</p>
      {isActive && <p className="mt-2">{t(`demo:fault.${name}.mending`)}</p>}
      <div className="mt-3 flex flex-wrap items-center gap-x-3 gap-y-2">
        {children}
        <PageLink to={places[name]} label={t(`demo:fault.${name}.link`)} />
      </div>
    </Panel>
  );
}
