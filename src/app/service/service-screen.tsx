import { useAccessDenial } from '../../state/service-access';
import { useTranslation } from '../../ui/translate';

/** Says why the service shows no cluster. */
export function ServiceScreen() {
  const { t } = useTranslation();
  return <main data-state={useAccessDenial() ?? 'waiting'}>{t('shell:waiting')}</main>;
}
