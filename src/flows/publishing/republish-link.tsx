import type { Count } from '#domain/base/count.ts';
import { streamPlace, type StreamKey } from '#domain/base/ids.ts';
import { useFlows } from '#state/flows.tsx';
import { useClusterKey } from '#state/use-page-search.ts';
import { paths } from '#text/paths.ts';
import { ButtonLink } from '#ui/button.tsx';
import { useTranslation } from '#ui/translate.ts';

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
