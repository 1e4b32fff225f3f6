import type { ServerName } from '#domain/base/ids.ts';
import type { StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { literal } from '#text/literal.ts';
import { joinFacts } from '#text/locale.ts';
import { useTranslation, type Translate } from '#ui/translate.ts';
import type { TargetOption } from './target-choice.tsx';

/** A selectable server, labelled with its status. */
export function serverTarget(t: Translate, server: ServerName, statusLabel: string): TargetOption {
  return { target: { kind: 'server', name: server }, label: joinFacts([literal(server), statusLabel]) };
}

/** Returns the servers that hold a replica of the stream. */
export function useReplicaTargets({ replicas }: StreamModel): readonly TargetOption[] {
  const { t } = useTranslation();
  return replicas.flatMap(({ server, role, presence }) => {
    if (server === null) return [];
    const statusLabel = presence.kind === 'answering' ? t(`model:role.${role}`) : t(`model:presence.${presence.kind}`);
    return [serverTarget(t, server, statusLabel)];
  });
}
