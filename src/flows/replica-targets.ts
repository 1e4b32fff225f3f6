import type { ServerName } from '../domain/base/ids';
import type { StreamModel } from '../domain/cluster/model/cluster-model';
import { joinFacts } from '../ui/locale';
import { useTranslation, type Translate } from '../ui/translate';
import { literal } from '../widgets/literal';
import type { TargetOption } from './target-choice';

/** A server to choose, with how it is. */
export function serverTarget(t: Translate, server: ServerName, statusLabel: string): TargetOption {
  return { target: { kind: 'server', name: server }, label: joinFacts([literal(server), statusLabel]) };
}

/** The servers with a copy of a stream. */
export function useReplicaTargets({ replicas: copies }: StreamModel): readonly TargetOption[] {
  const { t } = useTranslation();
  return copies.flatMap(({ server, role, presence }) => {
    if (server === null) return [];
    const statusLabel = presence.kind === 'answering' ? t(`model:role.${role}`) : t(`model:presence.${presence.kind}`);
    return [serverTarget(t, server, statusLabel)];
  });
}
