import type { Command } from '../../../domain/actions/commands/command';
import { isCopyRisk } from '../../../domain/actions/preconditions/copy-risk';
import { usePlan } from '../../../state/actions/use-command';
import { Notice } from '../../../ui/notice';
import { useTranslation } from '../../../ui/translate';

/** Warns beside the exports if the edit can lose messages, because no other tool checks for the servers' faults. */
export function ExportRisk({ command }: { readonly command: Command }) {
  const { t } = useTranslation();
  const answer = usePlan(command);
  if (answer?.ok !== true) return null;
  const { permit, risk } = answer.value;
  const canLose = risk !== undefined || (permit.kind === 'refused' && isCopyRisk(permit.reason));
  return canLose && <Notice tone="warn" title={t('moves:risk.anyTool')} />;
}
