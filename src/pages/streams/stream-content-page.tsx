import { Suspense } from 'react';
import { streamPlace, type StreamKey } from '../../domain/base/ids';
import { useFlows, useFlowLack } from '../../state/flows';
import { paths } from '../../state/paths';
import { useClusterKey } from '../../state/use-page-search';
import { EmptyState } from '../../ui/empty-state';
import { Page } from '../../ui/page';
import { Skeleton } from '../../ui/skeleton';
import { useTranslation } from '../../ui/translate';
import { describeLack } from '../../widgets/lack-text';
import { Name } from '../../widgets/name';

interface StreamContentPageProps {
  readonly stream: StreamKey;
  readonly part: 'StreamMessages' | 'StreamSubjects';
}

/** Shows a stream's messages or subjects, if the document and the user allow it. */
export function StreamContentPage({ stream, part }: StreamContentPageProps) {
  const { t } = useTranslation();
  const cluster = useClusterKey();
  const { [part]: Part } = useFlows();
  const lack = useFlowLack(part);
  const place = streamPlace(stream);
  if (Part === undefined) {
    return (
      <Page title={<Name text={place.name} />}>
        <EmptyState
          title={t('messages:notOffered')}
          action={<a href={paths.stream(cluster, place)}>{t('messages:tabs.overview')}</a>}
        >
          {lack === null ? t('messages:notOfferedBody') : describeLack(t, lack)}
        </EmptyState>
      </Page>
    );
  }
  return (
    <Suspense fallback={<Skeleton label={t('ui:loading')} lines={8} />}>
      <Part stream={stream} />
    </Suspense>
  );
}
