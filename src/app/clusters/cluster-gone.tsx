import { clusterPrefix } from '#state/cluster-path.ts';
import { ButtonLink } from '#ui/button.tsx';
import { Notice } from '#ui/notice.tsx';
import { useTranslation } from '#ui/translate.ts';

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
