import { useParams } from '@tanstack/react-router';
import { useState } from 'react';
import { streamPlace } from '#domain/base/ids.ts';
import { raisedEchoLimit } from '#domain/cluster/model/api-echo.ts';
import { useCluster } from '#state/cluster/use-rows.ts';
import { useEngine } from '#state/engine/engine-context.tsx';
import { useRows } from '#state/engine/use-topic.ts';
import { useMay } from '#state/sign-in/use-person.ts';
import { formatBytes, formatDuration } from '#text/format.ts';
import { literal } from '#text/literal.ts';
import { Button } from '#ui/button.tsx';
import { useTranslation } from '#ui/translate.ts';
import { Banner } from './banner.tsx';

/** Says how old the data is while a stream that stores API advisories holds the polls back, and lets them do more. */
export function EchoBanner({ controls }: { readonly controls: boolean }) {
  const { t } = useTranslation();
  const engine = useEngine();
  const cluster = useCluster();
  const [mayWatch, mayRaise] = [useMay('watch:apiEchoes'), useMay('raiseEchoLimit')];
  const { account }: Readonly<Record<string, string | undefined>> = useParams({ strict: false });
  const isListed = cluster?.summary.listing !== undefined;
  const { rows } = useRows('apiEchoes', mayWatch && (isListed || account !== undefined) ? {} : null);
  // With another source, only the pages of that account ask its API.
  const echo = rows.find((one) => isListed || (one.isPaused && one.account === account));
  const [hasFailed, setFailed] = useState(false);
  if (cluster?.link !== 'live' || echo === undefined) return null;
  const isRaised = echo.raisedUntil !== null;
  if (!echo.slowsPolls && !isRaised && !echo.isPaused) return null;
  const { bytesPerMinute, duration } = raisedEchoLimit;
  const raise = (isWanted: boolean) => void engine.request('raiseEchoLimit', isWanted).then(({ ok }) => setFailed(!ok));
  const stream = streamPlace(echo.key).name;
  const failure = hasFailed && <p role="alert">{t('shell:banner.echo.failed')}</p>;
  if (echo.isPaused) {
    const name = cluster.accounts.find(({ id }) => id === echo.account)?.name ?? echo.account;
    return (
      <Banner
        tone="unknown"
        title={t('shell:banner.echo.paused', { account: literal(name) })}
        body={t('shell:banner.echo.pausedBody', { stream })}
        action={
          controls && mayRaise ? <Button onClick={() => raise(true)}>{t('shell:banner.echo.check')}</Button> : null
        }
      >
        {failure}
      </Banner>
    );
  }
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
        stream,
        perMinute: formatBytes(echo.bytesPerMinute),
      })}
      action={isOffered ? <Button onClick={() => raise(!isRaised)}>{label}</Button> : null}
    >
      {failure}
    </Banner>
  );
}
