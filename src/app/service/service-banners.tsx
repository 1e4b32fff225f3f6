import { useState } from 'react';
import type { DurationMs } from '#domain/base/time.ts';
import type { ConnectProblem } from '#domain/session/access/errors.ts';
import { useEngineState } from '#state/engine/use-engine-state.ts';
import { formatDuration } from '#text/format.ts';
import { literal } from '#text/literal.ts';
import { joinSentences } from '#text/locale.ts';
import { Button } from '#ui/button.tsx';
import { useTranslation } from '#ui/translate.ts';
import { Banner } from '#app/shell/banner.tsx';
import { NewVersionBanner } from '#app/shell/new-version-banner.tsx';
import { useDataAge } from '#app/shell/use-data-age.ts';

/** A smaller difference between the clocks is corrected without mention (ms). */
const maxUnmentionedOffset: DurationMs = 5000;

/** `controls` is off on a wall display, which has no input. */
export function ServiceBanners({ controls }: { readonly controls: boolean }) {
  return (
    <>
      <StateBanner controls={controls} />
      <ClockBanner controls={controls} />
    </>
  );
}

/** Shows the most severe problem with the service, its connection to the cluster or its disk. */
function StateBanner({ controls }: { readonly controls: boolean }) {
  const { t } = useTranslation();
  const { health, status, wrongBuild } = useEngineState();
  const age = useDataAge();
  const stale = age === null ? '' : t('service:stale', { age });

  if (wrongBuild) return <NewVersionBanner />;
  if (status === null) return null;
  if (health !== 'answering')
    return (
      <Banner tone="unknown" title={t('service:lost.title')} body={joinSentences([stale, t('service:lost.next')])} />
    );
  if (status.link !== 'live') {
    const state = status.link === 'refused' ? 'rejected' : 'notConnected';
    return (
      <Banner
        tone={state === 'rejected' ? 'crit' : 'unknown'}
        title={t(`service:${state}.title`)}
        body={joinSentences([stale, t(`service:${state}.next`)])}
      >
        {status.problem !== null && <ProblemLine problem={status.problem} />}
      </Banner>
    );
  }
  if (!status.auditLog || !controls) return null;
  const { unwritten } = status.auditLog;
  const title = unwritten > 0 ? t('service:audit.unwritten', { count: unwritten }) : t('service:audit.unread');
  return <Banner tone="warn" title={title} body={t('service:audit.body')} />;
}

function ProblemLine({ problem: { code, cause, url } }: { readonly problem: ConnectProblem }) {
  const { t } = useTranslation();
  const reason = cause ?? code;
  return (
    <div className="flex basis-full flex-wrap gap-x-3 wrap-anywhere" data-problem={code}>
      <p>{t(`problems:connect.${reason}.title`, { url: literal(url ?? '') })}</p>
      <p className="text-text-2">
        {joinSentences([t(`problems:connect.${reason}.why`), t(`problems:connect.${reason}.next`)])}
      </p>
    </div>
  );
}

function ClockBanner({ controls }: { readonly controls: boolean }) {
  const { t } = useTranslation();
  const { clockOffset } = useEngineState();
  const [isHidden, setHidden] = useState(false);
  const difference = Math.abs(clockOffset);
  // On a wall display it could never be hidden, and the ages are right anyway.
  if (!controls || isHidden || difference <= maxUnmentionedOffset) return null;
  return (
    <Banner
      tone="warn"
      title={t(clockOffset > 0 ? 'service:clock.behind' : 'service:clock.ahead', {
        amount: formatDuration(difference),
      })}
      body={t('service:clock.body')}
      action={<Button onClick={() => setHidden(true)}>{t('shell:banner.hide')}</Button>}
    />
  );
}
