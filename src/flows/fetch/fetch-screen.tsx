import { consumerPlace, streamPlace, type ConsumerKey } from '../../domain/base/ids';
import { useClusterKey } from '../../state/use-page-search';
import { literal } from '../../text/literal';
import { paths } from '../../text/paths';
import { ButtonLink } from '../../ui/button';
import { Page } from '../../ui/page';
import { useTranslation } from '../../ui/translate';
import { nameInWidth } from '../../widgets/text-width';
import { ConsumerFetch } from './consumer-fetch';

/** Standalone page for fetching from a consumer. */
export function FetchScreen({ consumer }: { readonly consumer: ConsumerKey }) {
  const { t } = useTranslation();
  const cluster = useClusterKey();
  const { stream, name } = consumerPlace(consumer);
  const place = streamPlace(stream);
  return (
    <Page
      title={t('client:fetch.title', { consumer: literal(name) })}
      lead={t('client:fetch.lead')}
      actions={
        <ButtonLink href={paths.stream(cluster, place)}>
          {t('client:back', { name: nameInWidth(place.name, 24) })}
        </ButtonLink>
      }
    >
      <ConsumerFetch key={consumer} consumer={consumer} />
    </Page>
  );
}
