import type { HandoverTask } from '../../domain/handovers/handover';
import { Button } from '../../ui/button';
import { useTranslation } from '../../ui/translate';
import { useOpenCommand } from '../open-command';

/** Opens the plan of a conversion or a failover, or the one that is under way for the stream. */
export function HandoverButton({ task, label }: { readonly task: HandoverTask; readonly label?: string }) {
  const { t } = useTranslation();
  const open = useOpenCommand();
  return <Button onClick={() => open({ handover: task })}>{label ?? t(`handovers:open.${task.kind}`)}</Button>;
}
