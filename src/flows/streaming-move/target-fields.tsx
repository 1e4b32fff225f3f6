import type { ClusterRow } from '#contract/features/cluster.ts';
import { accountId, domainName } from '#domain/base/ids.ts';
import { maxStreamReplicas } from '#domain/cluster/raft/quorum.ts';
import type { MoveChoices } from '#domain/streaming/move/move.ts';
import { Select, TextField } from '#ui/field.tsx';
import { useTranslation } from '#ui/translate.ts';
import { AccountChoice } from '#flows/wizard/stream/account-choice.tsx';

interface TargetFieldsProps {
  readonly cluster: ClusterRow;
  readonly choices: MoveChoices;
  readonly onChoose: (choices: MoveChoices) => void;
  readonly isBadPrefix: boolean;
}

const replicaOptions = Array.from({ length: maxStreamReplicas }, (_, less) => ({
  value: String(less + 1),
  label: String(less + 1),
}));

/** Where the streams are created, and how. */
export function TargetFields({ cluster, choices, onChoose, isBadPrefix }: TargetFieldsProps) {
  const { t } = useTranslation();
  return (
    <div className="grid items-start gap-4 *:contents @xl:grid-cols-2 @3xl:grid-cols-3">
      <AccountChoice
        cluster={cluster}
        account={choices.account}
        domain={choices.domain}
        onChoose={({ account, domain }) =>
          onChoose({ ...choices, account: accountId(account), domain: domainName(domain) })
        }
      />
      <div>
        <Select
          label={t('streaming-move:target.replicas')}
          value={String(choices.replicas)}
          options={replicaOptions}
          onValue={(value) => onChoose({ ...choices, replicas: Number(value) })}
        />
        <TextField
          label={t('streaming-move:target.prefix')}
          mono
          value={choices.prefix}
          hint={t('streaming-move:target.prefixHint')}
          error={isBadPrefix ? t('streaming-move:refused.badPrefix') : undefined}
          onChange={({ target }) => onChoose({ ...choices, prefix: target.value })}
        />
      </div>
    </div>
  );
}
