import { rebuildOf } from '#domain/actions/commands/rebuild.ts';
import type { StreamKey } from '#domain/base/ids.ts';
import { useStream } from '#state/cluster/use-streams.ts';
import { useFlows } from '#state/flows.tsx';
import { literal } from '#text/literal.ts';
import { withLabel } from '#text/locale.ts';
import { useTranslation } from '#ui/translate.ts';

/** Opens the repair of a stream's replicas. */
export function RebuildButton({ stream, isNamed }: { readonly stream: StreamKey; readonly isNamed: boolean }) {
  const { t } = useTranslation();
  const { CommandButton } = useFlows();
  const { name = '', configuredReplicas: replicas = null } = useStream(stream) ?? {};
  if (CommandButton === undefined || replicas === null || replicas < 2) return null;
  const action = t('actions:repair.button');
  const label = isNamed ? withLabel(literal(name), action) : action;
  return <CommandButton command={rebuildOf(stream, replicas)} name={name} label={label} />;
}
