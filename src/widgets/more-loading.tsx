import { Chip } from '#ui/chip.tsx';
import { useTranslation } from '#ui/translate.ts';

/** Stands beside a count that is not final yet. */
export function MoreLoading() {
  const { t } = useTranslation();
  return (
    <Chip tone="unknown" className="ml-2 normal-case">
      {t('model:reading.soFar')}
    </Chip>
  );
}
