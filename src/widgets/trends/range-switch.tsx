import { trendRanges, type TrendRange } from '../../domain/cluster/trends/trend';
import { Segmented } from '../../ui/segmented';
import { useTranslation } from '../../ui/translate';

export interface RangeSwitchProps {
  readonly range: TrendRange;
  readonly onRange: (range: TrendRange) => void;
}

export function RangeSwitch({ range, onRange }: RangeSwitchProps) {
  const { t } = useTranslation();
  const options = trendRanges.map((id) => ({ id, label: t(`trends:range.${id}`) }));
  return <Segmented label={t('trends:range.label')} current={range} options={options} onChoose={onRange} />;
}
