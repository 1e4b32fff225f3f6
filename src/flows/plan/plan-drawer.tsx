import { accountAndDomainOf } from '#domain/actions/commands/account-of.ts';
import type { Command } from '#domain/actions/commands/command.ts';
import { streamOf } from '#domain/actions/commands/subject.ts';
import { streamPlace, type AccountId, type DomainName, type ServerName, type StreamKey } from '#domain/base/ids.ts';
import { useAccountNames } from '#state/account/use-account-names.ts';
import { useCluster, useServers } from '#state/cluster/use-rows.ts';
import { useStream } from '#state/cluster/use-streams.ts';
import { literal } from '#text/literal.ts';
import { joinFacts } from '#text/locale.ts';
import type { ManualSection } from '#text/manual.ts';
import { Dialog, type DialogProps } from '#ui/dialog.tsx';
import { useTranslation } from '#ui/translate.ts';
import { ClusterLabel } from '#widgets/cluster-label.tsx';
import { ManualLink } from '#widgets/manual-link.tsx';

/** Where a plan acts. Empty for the whole cluster. */
export interface PlanTarget {
  readonly stream?: StreamKey;
  readonly server?: ServerName;
  readonly account?: AccountId;
  readonly domain?: DomainName;
}

export function targetOf(command: Command): PlanTarget {
  const stream = streamOf(command);
  if (stream !== null) return { stream };
  if ('server' in command) return { server: command.server };
  return accountAndDomainOf(command) ?? ('domain' in command ? { domain: command.domain } : {});
}

/** Names the account, the cluster and the site, because each can have a stream of the same name. */
export function PlanPlace({ target: { stream, server, account, domain } }: { readonly target: PlanTarget }) {
  const known = useServers().rows.find(({ name }) => name === server);
  if (stream !== undefined) return <StreamPlace stream={stream} />;
  return <Place account={account} site={domain || known?.domain || known?.cluster} />;
}

/** Apart, because it watches all streams. */
function StreamPlace({ stream }: { readonly stream: StreamKey }) {
  const { account, domain } = streamPlace(stream);
  const cluster = useStream(stream)?.cluster;
  return <Place account={account} site={domain || cluster} />;
}

function Place({
  account,
  site,
}: {
  readonly account: AccountId | undefined;
  readonly site: string | null | undefined;
}) {
  const { t } = useTranslation();
  const nameOf = useAccountNames();
  const name = useCluster()?.name;
  if (name === undefined) return null;
  const cluster = literal(name);
  return (
    <>
      <span data-testid="plan-place">
        {joinFacts([
          account === undefined
            ? t('effects:place.cluster', { cluster })
            : t('effects:place.account', { account: literal(nameOf(account)), cluster }),
          ...(site && site !== name ? [t('effects:place.site', { site: literal(site) })] : []),
        ])}
      </span>
      <ClusterLabel />
    </>
  );
}

interface PlanDrawerProps extends Omit<DialogProps, 'closeLabel'> {
  readonly target: PlanTarget;
  readonly manual: ManualSection;
}

/** The dialog of every plan. */
export function PlanDrawer({ target, manual, ...dialog }: PlanDrawerProps) {
  const { t } = useTranslation();
  return (
    <Dialog
      place="drawer"
      closeLabel={t('actions:close')}
      context={<PlanPlace target={target} />}
      aside={<ManualLink section={manual} />}
      {...dialog}
    />
  );
}
