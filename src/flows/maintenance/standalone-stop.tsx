import type { ServerModel } from '#domain/cluster/model/cluster-model.ts';
import { isInService } from '#domain/cluster/model/presence.ts';
import { literal } from '#text/literal.ts';
import { Mark } from '#ui/mark.tsx';
import { useTranslation } from '#ui/translate.ts';
import { HostStep } from './host-step.tsx';

/** Takes the place of the steps. A standalone server has no peer to hand anything to, so there is nothing to prepare. */
export function StandaloneStop({ server }: { readonly server: ServerModel }) {
  const { t } = useTranslation();
  const isUp = isInService(server.presence);
  const verdict = isUp ? 'standalone' : server.presence.kind === 'answering' ? 'stopping' : 'down';
  return (
    <section
      data-testid="maintenance-verdict"
      data-state={verdict}
      data-server={server.name}
      className="flex flex-col gap-3 rounded-panel border border-line bg-panel p-4 @3xl:p-10"
    >
      <h2 aria-live="polite" className="type-verdict flex items-center gap-3 wrap-anywhere">
        <Mark tone="warn" size={24} />
        {t(`maintenance:verdict.${verdict}`, { server: literal(server.name) })}
      </h2>
      {isUp && <p className="max-w-prose text-text-2">{t('maintenance:hindrance.standalone')}</p>}
      {verdict === 'down' && <HostStep task="start" server={server.name} mode="restart" />}
    </section>
  );
}
