import { Chip } from '../ui/chip';
import { useTranslation } from '../ui/translate';

/** Stands beside a count that is not final yet. */
export function MoreLoading() {
  const { t } = useTranslation();
  return (
    <Chip tone="unknown" className="ml-2 normal-case">
      {t('model:reading.soFar')}
    </Chip>
  );
}
