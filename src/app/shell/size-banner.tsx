import { useState } from 'react';
import { useCluster } from '#state/cluster/use-rows.ts';
import { Button } from '#ui/button.tsx';
import { useTranslation } from '#ui/translate.ts';
import { Banner } from './banner.tsx';

/**
 * The model keeps up with clusters up to this size. Larger ones are not truncated, because an ignored server would
 * appear to be down.
 */
const limits = { servers: 500, streams: 10_000 } as const;

/** Warns that the cluster is larger than the console is designed for. */
export function SizeBanner({ controls }: { readonly controls: boolean }) {
  const { t } = useTranslation();
  const summary = useCluster()?.summary;
  const [isHidden, setHidden] = useState(false);
  if (summary === undefined || isHidden) return null;
  const beyond = (['servers', 'streams'] as const).find((kind) => summary[kind] > limits[kind]);
  if (beyond === undefined) return null;
  return (
    <Banner
      tone="unknown"
      title={t(`shell:banner.large.${beyond}`, { limit: limits[beyond] })}
      body={t(`shell:banner.largeBody.${beyond}`)}
      action={controls ? <Button onClick={() => setHidden(true)}>{t('shell:banner.hide')}</Button> : null}
    />
  );
}
