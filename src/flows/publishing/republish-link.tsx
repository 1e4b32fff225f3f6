import type { Count } from '../../domain/base/count';
import { streamPlace, type StreamKey } from '../../domain/base/ids';
import { useFlows } from '../../state/flows';
import { useClusterKey } from '../../state/use-page-search';
import { paths } from '../../text/paths';
import { ButtonLink } from '../../ui/button';
import { useTranslation } from '../../ui/translate';

interface RepublishLinkProps {
  readonly stream: StreamKey;
  readonly seq: Count;
  readonly size?: 'normal' | 'small';
}

/** Opens the publish form with a stored message. */
export function RepublishLink({ stream, seq, size = 'normal' }: RepublishLinkProps) {
  const { t } = useTranslation();
  const cluster = useClusterKey();
  if (useFlows().StreamPublish === undefined) return null;
  return (
    <ButtonLink size={size} href={paths.publish(cluster, streamPlace(stream), { again: String(seq) })}>
      {t('messages:again.open')}
    </ButtonLink>
  );
}
