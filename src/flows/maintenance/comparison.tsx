import type { ComparedFigure } from '#domain/actions/maintenance/comparison.ts';
import { formatCount } from '#text/format.ts';
import { literal } from '#text/literal.ts';
import { Panel } from '#ui/panel.tsx';
import { useTranslation } from '#ui/translate.ts';
import type { MaintenanceState } from './use-maintenance.ts';

const order: readonly ComparedFigure[] = [
  ...(['servers', 'peers', 'tolerance'] as const),
  ...(['streams', 'healthy', 'allReplicas', 'consumers', 'replicas', 'leaders'] as const),
];

/** The cluster when the maintenance began, and now. */
export function Comparison({ state: { figures, choices } }: { readonly state: MaintenanceState }) {
  const { t } = useTranslation();
  const { before, now } = figures;
  const compared = order.filter((figure) => figure in before);
  if (compared.length === 0) return null;
  const cell = 'px-3 py-1.5 text-right';
  return (
    <Panel title={t('maintenance:comparison.title')} padding="none">
      <table data-testid="maintenance-comparison">
        <thead>
          <tr className="type-label text-text-3">
            <td />
            <th className={`${cell} font-normal`}>{t('maintenance:comparison.before')}</th>
            <th className={`${cell} font-normal`}>{t('maintenance:comparison.now')}</th>
          </tr>
        </thead>
        <tbody>
          {compared.map((figure) => (
            <tr key={figure} data-figure={figure} className="border-t border-line">
              <th scope="row" className="px-3 text-left font-normal wrap-anywhere">
                {t(`maintenance:figure.${figure}`, { server: literal(choices.server ?? '') })}
              </th>
              <td className={`${cell} text-text-2`}>{formatCount(before[figure] ?? null)}</td>
              <td className={`${cell} ${before[figure] === now[figure] ? 'text-text-2' : 'type-strong'}`}>
                {formatCount(now[figure] ?? null)}
              </td>
            </tr>
          ))}
        </tbody>
      </table>
    </Panel>
  );
}
