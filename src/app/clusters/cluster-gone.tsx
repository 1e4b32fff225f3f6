import { clusterPrefix } from '../../state/cluster-path';
import { ButtonLink } from '../../ui/button';
import { Notice } from '../../ui/notice';
import { useTranslation } from '../../ui/translate';

/** The page's path names a cluster that the service does not have. */
export function ClusterGone() {
  const { t } = useTranslation();
  const id = clusterPrefix(location.pathname).split('/')[2] ?? '';
  return (
    <>
      <Notice tone="warn" announce title={t('clusters:gone.title', { id })}>
        {t('clusters:gone.body')}
      </Notice>
      <ButtonLink href="../../" className="self-start">
        {t('clusters:gone.action')}
      </ButtonLink>
    </>
  );
}
