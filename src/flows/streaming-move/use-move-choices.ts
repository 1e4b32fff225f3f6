import { useMemo, useState } from 'react';
import * as v from 'valibot';
import type { ClusterRow } from '#contract/features/cluster.ts';
import { accountId, domainName } from '#domain/base/ids.ts';
import type { MoveChoices } from '#domain/streaming/move/move.ts';
import { preferences } from '#lib/storage.ts';
import { useAccountAccess } from '#state/account/use-access.ts';
import { useRuns } from '#state/actions/use-runs.ts';

const stored = v.pipe(
  v.string(),
  v.parseJson(),
  v.object({
    system: v.string(),
    account: v.pipe(v.string(), v.transform(accountId)),
    domain: v.pipe(v.string(), v.transform(domainName)),
    replicas: v.number(),
    prefix: v.string(),
    skipped: v.array(v.string()),
  }),
);

const usualReplicas = 3;

/**
 * The choices for a system's move, which this browser remembers so that a reopened page offers to continue it. Until
 * the first one is made, they propose the only account that has its own connection. `account` is empty without one.
 */
export function useMoveChoices(
  place: string,
  cluster: ClusterRow,
  system: string,
): readonly [MoveChoices, (choices: MoveChoices) => void] {
  const key = `conclave.streaming-move.${place}`;
  const [made, setMade] = useState<MoveChoices | null>(() => {
    const read = v.safeParse(stored, preferences.get(key));
    return read.success ? read.output : null;
  });
  const [first, ...others] = useAccountAccess()?.accounts.filter(({ own }) => own !== null) ?? [];
  const account = first === undefined || others.length > 0 ? accountId('') : first.id;
  const [meta] = cluster.metas;
  const domain = meta?.domain ?? domainName('');
  const replicas = (meta?.peers.length ?? 1) < usualReplicas ? 1 : usualReplicas;
  const proposed = useMemo(
    () => ({ system, account, domain, replicas, prefix: '', skipped: [] }),
    [system, account, domain, replicas],
  );
  const choose = (choices: MoveChoices) => {
    preferences.set(key, JSON.stringify(choices));
    setMade(choices);
  };
  // A colleague's move that a restart of the service has interrupted.
  const listed = useRuns().flatMap(({ task }) =>
    'choices' in task && task.choices.system === system ? [task.choices] : [],
  );
  return [made ?? listed.at(-1) ?? proposed, choose];
}
