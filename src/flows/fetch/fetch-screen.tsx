import { consumerPlace, streamPlace, type ConsumerKey } from '#domain/base/ids.ts';
import { useClusterKey } from '#state/use-page-search.ts';
import { literal } from '#text/literal.ts';
import { paths } from '#text/paths.ts';
import { ButtonLink } from '#ui/button.tsx';
import { Page } from '#ui/page.tsx';
import { useTranslation } from '#ui/translate.ts';
import { nameInWidth } from '#widgets/text-width.ts';
import { ConsumerFetch } from './consumer-fetch.tsx';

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
