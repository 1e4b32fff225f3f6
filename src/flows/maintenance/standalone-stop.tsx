import type { ServerModel } from '#domain/cluster/model/cluster-model.ts';
import { isInService } from '#domain/cluster/model/presence.ts';
import { literal } from '#text/literal.ts';
import { useTranslation } from '#ui/translate.ts';
import { PlanAnswer } from '#flows/plan/plan-answer.tsx';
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
      className="flex flex-col gap-3 wrap-anywhere"
    >
      <PlanAnswer
        isVerdict
        tone="warn"
        title={t(`maintenance:verdict.${verdict}`, { server: literal(server.name) })}
        more={isUp ? [t('maintenance:hindrance.standalone')] : []}
      />
      {verdict === 'down' && <HostStep task="start" server={server.name} mode="restart" />}
    </section>
  );
}
