import type { HandoverTask } from '#domain/handovers/handover.ts';
import { Button } from '#ui/button.tsx';
import { useTranslation } from '#ui/translate.ts';
import { useOpenCommand } from '#flows/open-command.ts';

/** Opens the plan of a conversion or a failover, or the one that is under way for the stream. */
export function HandoverButton({ task, label }: { readonly task: HandoverTask; readonly label?: string }) {
  const { t } = useTranslation();
  const open = useOpenCommand();
  return <Button onClick={() => open({ handover: task })}>{label ?? t(`handovers:open.${task.kind}`)}</Button>;
}
