import { comparedFigures, figuresOf } from '../../domain/actions/checklists/comparison';
import { Panel } from '../../ui/panel';
import { useTranslation } from '../../ui/translate';
import { formatCount } from '../../widgets/format';
import { literal } from '../../widgets/literal';
import type { MaintenanceState } from './use-maintenance';

/** The cluster when the maintenance began, and now. */
export function Comparison({ state: { before, cluster, choices } }: { readonly state: MaintenanceState }) {
  const { t } = useTranslation();
  if (before.length === 0) return null;
  const now = figuresOf(cluster, choices.server);
  const cell = 'px-3 py-1.5 text-right';
  return (
    <Panel title={t('checks:comparison.title')} padding="none">
      <table data-testid="maintenance-comparison">
        <thead>
          <tr className="type-label text-text-3">
            <td />
            <th className={`${cell} font-normal`}>{t('checks:comparison.before')}</th>
            <th className={`${cell} font-normal`}>{t('checks:comparison.now')}</th>
          </tr>
        </thead>
        <tbody>
          {comparedFigures.slice(0, now.length).map((figure, index) => (
            <tr key={figure} data-figure={figure} className="border-t border-line">
              <th scope="row" className="px-3 text-left font-normal wrap-anywhere">
                {t(`checks:figure.${figure}`, { server: literal(choices.server ?? '') })}
              </th>
              <td className={`${cell} text-text-2`}>{formatCount(before[index] ?? null)}</td>
              <td className={`${cell} ${before[index] === now[index] ? 'text-text-2' : 'type-strong'}`}>
                {formatCount(now[index] ?? null)}
              </td>
            </tr>
          ))}
        </tbody>
      </table>
    </Panel>
  );
}
