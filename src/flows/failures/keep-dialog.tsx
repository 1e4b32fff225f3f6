import { useState } from 'react';
import { type StreamKey, streamPlace } from '#domain/base/ids.ts';
import { keepStreamOf, type KeepOutcome, type KeepLimits } from '#domain/failures/keep-stream.ts';
import { allFailures } from '#domain/failures/listing.ts';
import type { OpError } from '#domain/session/access/errors.ts';
import type { Result } from '#lib/result.ts';
import { useOwnConnection } from '#state/account/use-access.ts';
import { useFailures, renewFailures } from '#state/cluster/use-failures.ts';
import { useStream } from '#state/cluster/use-streams.ts';
import { useEngine } from '#state/engine/engine-context.tsx';
import { useClusterKey } from '#state/use-page-search.ts';
import { formatBytes } from '#text/format.ts';
import { joinSentences } from '#text/locale.ts';
import { fullName } from '#text/name-label.ts';
import { paths } from '#text/paths.ts';
import type { Translate } from '#text/translator.ts';
import { Button } from '#ui/button.tsx';
import { Select } from '#ui/field.tsx';
import { Notice } from '#ui/notice.tsx';
import { useTranslation } from '#ui/translate.ts';
import { describeOutcome } from '#widgets/command-text.ts';
import { ConnectionNotice } from '#flows/account/connection-notice.tsx';
import { describeQueryFailure } from '#flows/account/failure-text.ts';
import { GuardedButton } from '#flows/guard/guarded-button.tsx';
import { useQuestion } from '#flows/guard/questions.ts';
import { PlanDrawer } from '#flows/plan/plan-drawer.tsx';

const dayChoices = [1, 7, 14, 30, 90];
const sizeChoices = [16, 64, 256, 1024, 10_240].map((mebibytes) => mebibytes * 1024 * 1024);
const nanosecondsPerDay = 86_400_000_000_000;

/** Starts or stops copying a stream's failed messages into a stream of their own. */
export function KeepDialog({ stream, onClose }: { readonly stream: StreamKey; readonly onClose: () => void }) {
  const { t } = useTranslation();
  const engine = useEngine();
  const cluster = useClusterKey();
  const ask = useQuestion({ stream });
  const { account } = streamPlace(stream);
  const connection = useOwnConnection(account);
  const { listing } = useFailures({ filter: { ...allFailures, account, stream }, groupBy: 'consumer', offset: 0 });
  const [source, keepStream] = [useStream(stream), useStream(keepStreamOf(stream))];
  const [days, setDays] = useState(14);
  const [maxBytes, setMaxBytes] = useState(64 * 1024 * 1024);
  const [sent, setSent] = useState<'waiting' | Result<KeepOutcome, OpError> | null>(null);
  const kept = listing?.kept.find((one) => one.stream === stream);
  const isKept = kept !== undefined && kept.problem?.kind !== 'noStream';
  const names = { stream: fullName(streamPlace(stream).name), kept: fullName(streamPlace(keepStreamOf(stream)).name) };
  const isDone = sent !== 'waiting' && sent?.ok === true && sent.value.kind === 'done';

  const button = (limits: KeepLimits | null) => {
    const change = limits === null ? 'stop' : 'start';
    const send = async () => {
      setSent('waiting');
      setSent(await engine.request('keepFailures', { stream, limits }));
      renewFailures();
    };
    return (
      <GuardedButton
        look={limits === null ? 'normal' : 'primary'}
        refused={sent === 'waiting' ? t('ui:loading') : undefined}
        question={() => ask(limits === null ? 'failuresKeepEnd' : 'failuresKeep', `failures:keep.${change}Question`)}
        onConfirm={() => void send()}
      >
        {t(`failures:keep.${change}`)}
      </GuardedButton>
    );
  };
  return (
    <PlanDrawer
      manual="failed"
      target={{ stream }}
      title={t('failures:keep.title', names)}
      onClose={onClose}
      actions={
        <>
          <Button onClick={onClose}>{t(isDone ? 'actions:close' : 'actions:cancel')}</Button>
          {!isDone && kept && button(null)}
          {!isDone &&
            listing &&
            !isKept &&
            connection.own === 'live' &&
            button({ maxAge: days * nanosecondsPerDay, maxBytes })}
        </>
      }
    >
      <div className="flex flex-col gap-4 wrap-anywhere" data-testid="keep" data-state={isKept ? 'kept' : 'unkept'}>
        {isKept && <Notice tone="ok" title={t('failures:keep.on', names)} announce />}
        {isDone && !isKept && <p role="status">{t('failures:keep.off', names)}</p>}
        <p>{t('failures:keep.how', names)}</p>
        <p>{t('failures:keep.when')}</p>
        {source?.config?.retention !== 'limits' && <p>{t('failures:keep.terminated')}</p>}
        {keepStream ? (
          <a href={paths.stream(cluster, keepStream)} className="self-start py-0.5 text-accent hover:underline">
            {t('failures:keep.limitsOf', names)}
          </a>
        ) : (
          <>
            <div className="grid grid-cols-2 gap-3">
              <Select
                label={t('failures:keep.age')}
                value={String(days)}
                options={dayChoices.map((count) => ({
                  value: String(count),
                  label: t('failures:keep.days', { count }),
                }))}
                onValue={(value) => setDays(Number(value))}
              />
              <Select
                label={t('failures:keep.size')}
                value={String(maxBytes)}
                options={sizeChoices.map((bytes) => ({ value: String(bytes), label: formatBytes(bytes) }))}
                onValue={(value) => setMaxBytes(Number(value))}
              />
            </div>
            <p className="text-text-2">
              {t('failures:keep.limits', { size: formatBytes(maxBytes), replicas: source?.configuredReplicas ?? 1 })}
            </p>
          </>
        )}
        <ConnectionNotice account={account} {...connection} />
        {sent !== null && sent !== 'waiting' && !isDone && (
          <Notice tone="warn" title={describeKeepFailure(t, sent, names.kept)} announce />
        )}
      </div>
    </PlanDrawer>
  );
}

function describeKeepFailure(t: Translate, sent: Result<KeepOutcome, OpError>, kept: string): string {
  if (!sent.ok) return describeQueryFailure(t, sent.error);
  if (sent.value.kind !== 'notCreated')
    return t(sent.value.kind === 'nameTaken' ? 'failures:keep.nameTaken' : 'failures:keep.notSaved', { kept });
  return joinSentences([t('failures:keep.notCreated', { kept }), describeOutcome(t, sent.value.outcome).text]);
}
