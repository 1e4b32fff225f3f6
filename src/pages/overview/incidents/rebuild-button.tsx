import { rebuildOf } from '../../../domain/actions/commands/rebuild';
import type { StreamKey } from '../../../domain/base/ids';
import { useFlows } from '../../../state/flows';
import { useStream } from '../../../state/use-streams';
import { withLabel } from '../../../ui/locale';
import { useTranslation } from '../../../ui/translate';
import { literal } from '../../../widgets/literal';

/** Opens the two steps that rebuild a stream's replicas from its leader's. */
export function RebuildButton({ stream, isNamed }: { readonly stream: StreamKey; readonly isNamed: boolean }) {
  const { t } = useTranslation();
  const { CommandButton } = useFlows();
  const { name = '', configuredReplicas: replicas = null } = useStream(stream) ?? {};
  if (CommandButton === undefined || replicas === null || replicas < 2) return null;
  const action = t('actions:repair.button');
  const label = isNamed ? withLabel(literal(name), action) : action;
  return <CommandButton command={rebuildOf(stream, replicas)} name={name} label={label} />;
}
