import type { AcceptedLoss } from '../domain/actions/commands/command';
import type { ConsumerModel, MetaGroup, ServerModel } from '../domain/cluster/model/cluster-model';
import { isStuck } from '../domain/cluster/raft/leadership';
import { literal } from '../text/literal';
import { useTranslation } from '../ui/translate';
import { useNow } from '../ui/use-now';
import { MaintenanceLink } from './checklists/links';
import { ConsumerLinks } from './client/links';
import { CommandButton } from './command-button';
import { PauseButton } from './consumer-controls';
import { ServerEvacuation } from './evacuation/evacuation-button';
import { LeadersButton } from './leaders-button';
import { serverTarget } from './replica-targets';
import { SpreadButton } from './spread/spread-button';
import type { TargetOption } from './target-choice';

/** No data loss is accepted until the user types the confirmation. */
const nothingGivenUp: AcceptedLoss = { streams: 0, accounts: [] };

/** Actions for a meta group. */
export function MetaActions({ meta }: { readonly meta: MetaGroup }) {
  const { t } = useTranslation();
  const now = useNow();
  const { domain } = meta;
  const unresponsive = meta.peers.flatMap(({ server, peer, presence }): readonly TargetOption[] => {
    if (presence.kind === 'answering' || presence.kind === 'unknown') return [];
    if (server !== null) return [serverTarget(t, server, t(`model:presence.${presence.kind}`))];
    return peer === null ? [] : [{ target: { kind: 'peer', id: peer }, label: literal(peer) }];
  });
  const [first] = unresponsive;
  return (
    <div className="flex flex-wrap gap-2">
      <CommandButton command={{ kind: 'metaStepDown', domain, preferred: null }} name={domain} />
      <CommandButton
        command={first ? { kind: 'serverRemove', domain, target: first.target, givenUp: nothingGivenUp } : null}
        name={domain}
        targets={unresponsive}
      />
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
  const isResponding = server.presence.kind === 'answering';
  return (
    <>
      {/* Only shows an evacuation that is running, or that the URL opens. */}
      <ServerEvacuation server={server} offered={false} />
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
