import { useState } from 'react';
import { useCluster } from '../../state/use-rows';
import { Button } from '../../ui/button';
import { useTranslation } from '../../ui/translate';
import { Banner } from './banner';

/** Up to these the picture keeps up. Beyond them nothing is left out: a server that is not listened to would pass for dead. */
const limits = { servers: 500, streams: 10_000 } as const;

/** Says that a cluster is larger than this page is made for. */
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
