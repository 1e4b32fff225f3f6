import { CopyRisks, editing, type EditedField } from '#domain/actions/preconditions/copy-risk.ts';
import type { StreamKey } from '#domain/base/ids.ts';
import { useServers } from '#state/cluster/use-rows.ts';
import { useStream } from '#state/cluster/use-streams.ts';
import { Notice } from '#ui/notice.tsx';
import { useTranslation } from '#ui/translate.ts';

interface ExportRiskProps {
  readonly stream: StreamKey;
  readonly changes: readonly EditedField[];
  readonly replicas: number;
}

/**
 * Warns beside the exports if the edit can lose messages, because no other tool checks for the servers' faults. The
 * exports are there without a plan, so the warning does not depend on one.
 */
export function ExportRisk({ stream, changes, replicas }: ExportRiskProps) {
  const { t } = useTranslation();
  const row = useStream(stream);
  const risks = new CopyRisks(useServers().rows, []);
  const risk = row && changes.length > 0 && risks.ofOneRequest(row, editing(row, changes, replicas));
  return risk ? <Notice tone="warn" title={t('moves:risk.anyTool')} /> : null;
}
