import type { ConsumerModel, MetaGroup, ServerModel } from '#domain/cluster/model/cluster-model.ts';
import { isNotResponding } from '#domain/cluster/model/presence.ts';
import { isStuck } from '#domain/cluster/raft/leadership.ts';
import { literal } from '#text/literal.ts';
import { Notice } from '#ui/notice.tsx';
import { useTranslation } from '#ui/translate.ts';
import { useNow } from '#ui/use-now.ts';
import { MaintenanceLink } from './maintenance/links.tsx';
import { ConsumerLinks } from './account/links.tsx';
import { CommandButton } from './command-button.tsx';
import { PauseButton } from './consumer-controls.tsx';
import { ServerEvacuation } from './evacuation/evacuation-button.tsx';
import { LeadersButton } from './leaders/leaders-button.tsx';
import { ReplaceLink } from './replacement/replace-link.tsx';
import { SpreadButton } from './spread/spread-button.tsx';

/** Actions for a meta group. */
export function MetaActions({ meta }: { readonly meta: MetaGroup }) {
  const now = useNow();
  const { domain } = meta;
  const down = meta.peers.flatMap(({ server, peer, presence }) =>
    isNotResponding(presence) ? (server ?? peer ?? []) : [],
  );
  return (
    <div className="flex flex-wrap gap-2">
      <CommandButton command={{ kind: 'metaStepDown', domain, preferred: null }} name={domain} />
      {down.map((server) => (
        <ReplaceLink key={server} server={server} />
      ))}
      <CommandButton
        command={isStuck(meta.leadership, now) ? { kind: 'metaRescue', domain, checks: [] } : null}
        name={domain}
      />
    </div>
  );
}

/** The most common consumer actions. The rest are on the consumer's page. */
export function ConsumerActions({ consumer }: { readonly consumer: ConsumerModel }) {
  return (
    <span className="flex justify-end gap-1">
      <ConsumerLinks consumer={consumer} />
      <PauseButton consumer={consumer} isPaused={consumer.paused} />
    </span>
  );
}

/** Actions for a server. */
export function ServerActions({ server }: { readonly server: ServerModel }) {
  const { t } = useTranslation();
  const isResponding = server.presence.kind === 'answering';
  const verdict = (
    <Notice
      tone="unknown"
      title={t('evacuate:seeMaintenance', { server: literal(server.name) })}
      actions={<MaintenanceLink server={server.name} />}
    />
  );
  return (
    <>
      {/* Only shows an evacuation that is running, or that the URL opens. */}
      <ServerEvacuation server={server} offered={false} verdict={verdict} />
      {isNotResponding(server.presence) && <ReplaceLink server={server.name} isNamed={false} />}
      {server.jetstream !== false && <MaintenanceLink server={server.name} />}
      {isResponding && <CommandButton command={{ kind: 'serverReload', server: server.name }} name={server.name} />}
    </>
  );
}

/** Actions that apply to all servers. */
export function BalanceActions() {
  return (
    <div className="flex flex-wrap gap-2">
      <SpreadButton />
      <LeadersButton away={null} />
    </div>
  );
}
