import { mayStart } from '../../domain/account/queries/job-rights';
import { streamPlace } from '../../domain/base/ids';
import type { ConsumerModel, StreamModel } from '../../domain/cluster/model/cluster-model';
import { bucketOf } from '../../domain/base/bucket-names';
import { useFlows } from '../../state/flows';
import { paths } from '../../state/paths';
import { useClusterKey } from '../../state/use-page-search';
import { useRights } from '../../state/use-person';
import { ButtonLink } from '../../ui/button';
import { useTranslation } from '../../ui/translate';
import { BackupButton } from './backup-button';

/** Links to the operations that act as a client of the account. */
export function StreamLinks({ stream }: { readonly stream: StreamModel }) {
  const { t } = useTranslation();
  const cluster = useClusterKey();
  const place = streamPlace(stream.key);
  const bucket = bucketOf(stream.name);
  const { KeyValueBucket, ObjectStore, StreamPublish } = useFlows();
  const rights = useRights();
  return (
    <>
      {bucket !== null && (bucket.kind === 'keyValue' ? KeyValueBucket : ObjectStore) !== undefined && (
        <ButtonLink href={paths.bucket(cluster, bucket.kind, place)}>{t(`buckets:open.${bucket.kind}`)}</ButtonLink>
      )}
      {StreamPublish !== undefined && (
        <ButtonLink href={paths.publish(cluster, place)}>{t('client:publish.open')}</ButtonLink>
      )}
      {rights !== null && mayStart(rights, 'backup') && <BackupButton stream={stream.key} />}
    </>
  );
}

export function ConsumerLinks({
  consumer,
  size = 'small',
}: {
  readonly consumer: ConsumerModel;
  readonly size?: 'normal' | 'small';
}) {
  const { t } = useTranslation();
  const cluster = useClusterKey();
  const { ConsumerFetchScreen } = useFlows();
  if (ConsumerFetchScreen === undefined || consumer.config?.deliverSubject != null) return null;
  return (
    <ButtonLink href={paths.fetch(cluster, streamPlace(consumer.stream), consumer.name)} size={size}>
      {t('client:fetch.open')}
    </ButtonLink>
  );
}
