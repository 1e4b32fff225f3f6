import { streamPlace } from '../../domain/base/ids';
import type { ConsumerModel } from '../../domain/cluster/model/cluster-model';
import { useFlows } from '../../state/flows';
import { useClusterKey } from '../../state/use-page-search';
import { paths } from '../../text/paths';
import { ButtonLink } from '../../ui/button';
import { useTranslation } from '../../ui/translate';

export function ConsumerLinks({ consumer }: { readonly consumer: ConsumerModel }) {
  const { t } = useTranslation();
  const cluster = useClusterKey();
  const { ConsumerFetchScreen } = useFlows();
  if (ConsumerFetchScreen === undefined || consumer.config?.deliverSubject != null) return null;
  return (
    <ButtonLink href={paths.fetch(cluster, streamPlace(consumer.stream), consumer.name)} size="small">
      {t('client:fetch.open')}
    </ButtonLink>
  );
}
