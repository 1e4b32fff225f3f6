import { useState, type ReactNode } from 'react';
import type { StreamingAddress } from '#domain/session/installation/streaming-address.ts';
import {
  confirmLeaving,
  useStreamingCalls,
  useStreamingSearch,
  useStreamingSystem,
} from '#state/cluster/use-streaming.ts';
import { useEngine } from '#state/engine/engine-context.tsx';
import { useStreamingSystems, type StreamingSystems } from '#state/stored/streaming-systems.ts';
import { usePageSearch } from '#state/use-page-search.ts';
import { literal } from '#text/literal.ts';
import { joinFacts } from '#text/locale.ts';
import { Button } from '#ui/button.tsx';
import { Dialog } from '#ui/dialog.tsx';
import { EmptyState } from '#ui/empty-state.tsx';
import { Select } from '#ui/field.tsx';
import { Page } from '#ui/page.tsx';
import { Panel } from '#ui/panel.tsx';
import { Skeleton } from '#ui/skeleton.tsx';
import { useTranslation } from '#ui/translate.ts';
import { AddressForm } from './address-form.tsx';
import { streamingSearch } from './search.ts';
import { ServiceSetup } from './service-setup.tsx';
import { SystemView } from './system-view.tsx';

/** Shows a NATS Streaming system, or how to connect one. `noMove` says why the move is not offered. */
export function StreamingPage({ noMove }: { readonly noMove: ReactNode }) {
  const { t } = useTranslation();
  const hasFailed = useStreamingSearch();
  const systems = useStreamingSystems();
  const isService = useEngine().home === 'service';
  const [{ system: wanted }, set] = usePageSearch(streamingSearch);
  // An address that names one system never shows another.
  const name = systems?.connected.find((one) => wanted === '' || one === wanted);
  if (systems !== null && name !== undefined) return <Connected name={name} systems={systems} noMove={noMove} />;
  const [other] = systems?.connected ?? [];
  return (
    <Page title={t('shell:nav.streaming')} lead={t('streaming:lead')}>
      {other !== undefined && (
        <EmptyState
          title={t('streaming:notConnected', { name: literal(wanted) })}
          action={
            <Button onClick={() => set({ system: other })}>{t('streaming:show', { name: literal(other) })}</Button>
          }
        />
      )}
      {systems === null ? (
        hasFailed ? (
          <EmptyState title={t('streaming:searchFailed')} />
        ) : (
          <Skeleton label={t('ui:loading')} lines={4} />
        )
      ) : isService ? (
        <ServiceSetup found={systems.found} />
      ) : (
        <Panel title={t('streaming:form.title')} className="max-w-2xl">
          <AddressForm systems={systems} wanted={wanted} onConnected={(system) => set({ system })} />
        </Panel>
      )}
    </Page>
  );
}

interface ConnectedProps {
  readonly name: string;
  readonly systems: StreamingSystems;
  readonly noMove: ReactNode;
}

function Connected({ name, systems, noMove }: ConnectedProps) {
  const { t } = useTranslation();
  const system = useStreamingSystem(name);
  const { disconnect } = useStreamingCalls();
  const hasForm = useEngine().home === 'worker';
  const [{ tab }, set] = usePageSearch(streamingSearch);
  const [form, setForm] = useState<{ readonly replaced?: StreamingAddress } | null>(null);
  const show = (chosen: string) => set({ system: chosen, filter: '', channel: '', monitor: '' });
  const leave = async () => {
    if (!(await confirmLeaving(name))) return;
    await disconnect(name);
    show('');
  };
  const clusterId = system?.clusterId ?? null;
  return (
    <Page
      fill={tab === 'channels'}
      title={t('shell:nav.streaming')}
      lead={joinFacts([literal(name), clusterId === null ? '' : t('streaming:clusterId', { id: literal(clusterId) })])}
      actions={
        <>
          {systems.connected.length > 1 && (
            <Select
              label={t('streaming:system')}
              labelHidden
              value={name}
              options={systems.connected.map((value) => ({ value, label: literal(value) }))}
              onValue={show}
            />
          )}
          {hasForm && (
            <>
              {system !== null && (
                <Button onClick={() => setForm({ replaced: system.address })}>{t('streaming:edit')}</Button>
              )}
              <Button onClick={() => setForm({})}>{t('streaming:add')}</Button>
              <Button onClick={() => void leave()}>{t('streaming:disconnect')}</Button>
            </>
          )}
        </>
      }
    >
      {system === null ? (
        <Skeleton label={t('ui:loading')} lines={4} />
      ) : (
        <SystemView key={name} system={system} noMove={noMove} />
      )}
      {form !== null && (
        <Dialog
          place="drawer"
          holdsText
          title={t('streaming:form.title')}
          closeLabel={t('ui:close')}
          onClose={() => setForm(null)}
        >
          <AddressForm
            systems={systems}
            replaced={form.replaced}
            onConnected={(connected) => {
              setForm(null);
              show(connected);
            }}
          />
        </Dialog>
      )}
    </Page>
  );
}
