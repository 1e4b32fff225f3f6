import { useEffect, useState, type ReactNode } from 'react';
import type { ClusterRow } from '#contract/features/cluster.ts';
import { accountId, domainName } from '#domain/base/ids.ts';
import { useCluster } from '#state/cluster/use-rows.ts';
import { useStreams } from '#state/cluster/use-streams.ts';
import type { KeptDraft } from '#state/stored/saved-drafts.ts';
import { Page } from '#ui/page.tsx';
import { Panel } from '#ui/panel.tsx';
import { useTranslation } from '#ui/translate.ts';
import { LoadingWizard } from '#flows/wizard/with-draft-keys.tsx';
import { AccountChoice } from './account-choice.tsx';
import { useStreamContext, type KnownContext } from './use-stream-context.ts';

interface Place {
  readonly account: string;
  readonly domain: string;
}

/** What the form of a new stream or bucket starts with. */
export interface AccountStart {
  readonly known: KnownContext;
  /** The suggestion as it was when the form opened. It does not change under the user's hands. */
  readonly replicas: number;
  /** What was typed before the account was changed. */
  readonly handed: KeptDraft | null;
  /** Renders the choice of the account. */
  readonly choice: (handOver: () => KeptDraft | null) => ReactNode;
}

interface InAccountProps extends Place {
  readonly title: string;
  readonly onChoose: (place: Place) => void;
  readonly children: (start: AccountStart) => ReactNode;
}

const keyOf = ({ account, domain }: Place) => `${domain}\n${account}`;

/** Settles the account of a new stream or bucket, and the replicas that suit it. */
export function InAccount({ title, account, domain, onChoose, children }: InAccountProps) {
  const cluster = useCluster();
  const [moved, setMoved] = useState<{ readonly to: string; readonly draft: KeptDraft | null } | null>(null);
  if (cluster === null) return null;
  const key = keyOf({ account, domain });
  const choice: AccountStart['choice'] = (handOver) => (
    <AccountChoice
      cluster={cluster}
      account={account}
      domain={domain}
      onChoose={(next) => {
        setMoved({ to: keyOf(next), draft: handOver() });
        onChoose(next);
      }}
    />
  );
  if (account === '')
    return (
      <FirstAccount title={title} onChoose={onChoose}>
        {choice(() => null)}
      </FirstAccount>
    );
  return (
    <WithReplicas key={key} title={title} account={account} domain={domain}>
      {(known, replicas) => children({ known, replicas, handed: moved?.to === key ? moved.draft : null, choice })}
    </WithReplicas>
  );
}

/** Starts in the account that has the most streams. Without any stream, the user chooses, if there is a choice. */
function FirstAccount({
  title,
  onChoose,
  children,
}: Pick<InAccountProps, 'title' | 'onChoose'> & { readonly children: ReactNode }) {
  const { t } = useTranslation();
  const { rows, loaded } = useStreams();
  const cluster = useCluster();
  const first = mostFrequent(rows) ?? (cluster && onlyPlace(cluster));
  const [account, domain = ''] = [first?.account, first?.domain];
  useEffect(() => {
    if (account !== undefined) onChoose({ account, domain });
  }, [account, domain, onChoose]);
  if (!loaded || account !== undefined) return <LoadingWizard title={title} />;
  return (
    <Page title={title} lead={t('wizard:chooseAccountBody')}>
      <Panel title={t('wizard:account')}>{children}</Panel>
    </Page>
  );
}

function onlyPlace({ accounts, metas }: ClusterRow): Place | undefined {
  const [only, ...others] = accounts.flatMap(({ id }) => metas.map(({ domain }) => ({ account: id, domain })));
  return others.length === 0 ? only : undefined;
}

function mostFrequent(places: readonly Place[]): Place | undefined {
  const counts = new Map<string, number>();
  for (const place of places) counts.set(keyOf(place), (counts.get(keyOf(place)) ?? 0) + 1);
  const highestCount = Math.max(...counts.values());
  return places.find((place) => counts.get(keyOf(place)) === highestCount);
}

interface WithReplicasProps extends Place {
  readonly title: string;
  readonly children: (known: KnownContext, replicas: number) => ReactNode;
}

function WithReplicas({ title, account, domain, children }: WithReplicasProps) {
  const known = useStreamContext(accountId(account), domainName(domain), null);
  const [replicas, setReplicas] = useState<number | null>(null);
  if (replicas === null && known.replicas !== null) setReplicas(known.replicas);
  return replicas === null ? <LoadingWizard title={title} /> : children(known, replicas);
}
