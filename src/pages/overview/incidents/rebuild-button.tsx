import { rebuildOf } from '../../../domain/actions/commands/rebuild';
import type { StreamKey } from '../../../domain/base/ids';
import { useStream } from '../../../state/cluster/use-streams';
import { useFlows } from '../../../state/flows';
import { literal } from '../../../text/literal';
import { withLabel } from '../../../text/locale';
import { useTranslation } from '../../../ui/translate';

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
