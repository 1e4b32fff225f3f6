import type { StreamingSystem } from '../../domain/streaming/system/system';
import { useTranslation } from '../../ui/translate';
import { literal } from '../../widgets/literal';

export function StreamingMove({ system }: { readonly system: StreamingSystem }) {
  const { t } = useTranslation();
  return <h2>{t('streaming-move:title', { system: literal(system.address.name) })}</h2>;
}
