import { streamPlace } from '#domain/base/ids.ts';
import type { ConsumerModel } from '#domain/cluster/model/cluster-model.ts';
import { useFlows } from '#state/flows.tsx';
import { useClusterKey } from '#state/use-page-search.ts';
import { paths } from '#text/paths.ts';
import { ButtonLink } from '#ui/button.tsx';
import { useTranslation } from '#ui/translate.ts';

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
