import { useState } from 'react';
import { streamPlace } from '../../domain/base/ids';
import { raisedEchoLimit } from '../../domain/cluster/model/api-echo';
import { useCluster } from '../../state/cluster/use-rows';
import { useEngine } from '../../state/engine/engine-context';
import { useRows } from '../../state/engine/use-topic';
import { useMay } from '../../state/sign-in/use-person';
import { formatBytes, formatDuration } from '../../text/format';
import { Button } from '../../ui/button';
import { useTranslation } from '../../ui/translate';
import { Banner } from './banner';

/** Says how old the data is while a stream that stores API advisories holds the polls back, and lets them do more. */
export function EchoBanner({ controls }: { readonly controls: boolean }) {
  const { t } = useTranslation();
  const engine = useEngine();
  const cluster = useCluster();
  const [mayWatch, mayRaise] = [useMay('watch:apiEchoes'), useMay('raiseEchoLimit')];
  const [echo] = useRows('apiEchoes', mayWatch && cluster?.summary.listing ? {} : null).rows;
  const [hasFailed, setFailed] = useState(false);
  if (cluster?.link !== 'live' || echo === undefined) return null;
  const isRaised = echo.raisedUntil !== null;
  if (!echo.slowsPolls && !isRaised) return null;
  const { bytesPerMinute, duration } = raisedEchoLimit;
  const toggle = () => void engine.request('raiseEchoLimit', !isRaised).then(({ ok }) => setFailed(!ok));
  const label = isRaised
    ? t('shell:banner.echo.restore')
    : t('shell:banner.echo.raise', { perMinute: formatBytes(bytesPerMinute), duration: formatDuration(duration) });
  const isOffered = controls && mayRaise && (isRaised || echo.bytesPerMinute < bytesPerMinute);
  const { streams, consumers } = cluster.periods;
  return (
    <Banner
      tone="unknown"
      title={t('shell:banner.echo.title', { streams: formatDuration(streams), consumers: formatDuration(consumers) })}
      body={t('shell:banner.echo.body', {
        stream: streamPlace(echo.key).name,
        perMinute: formatBytes(echo.bytesPerMinute),
      })}
      action={isOffered ? <Button onClick={toggle}>{label}</Button> : null}
    >
      {hasFailed && <p role="alert">{t('shell:banner.echo.failed')}</p>}
    </Banner>
  );
}
