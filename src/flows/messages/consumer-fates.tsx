import { Circle, Minus } from 'lucide-react';
import { useId, useState } from 'react';
import { streamPlace, type StreamKey } from '#domain/base/ids.ts';
import { isOpen } from '#domain/cluster/model/failure-state.ts';
import type { ConsumerFate, Fate, FateSubject, MessageFates } from '#domain/failures/fate.ts';
import { allFailures } from '#domain/failures/listing.ts';
import { refOf } from '#state/cluster/use-failures.ts';
import { useStream } from '#state/cluster/use-streams.ts';
import { useFlows } from '#state/flows.tsx';
import { useFates } from '#state/messages/use-fates.ts';
import { useClusterKey } from '#state/use-page-search.ts';
import { formatCount } from '#text/format.ts';
import { literal } from '#text/literal.ts';
import { joinFacts } from '#text/locale.ts';
import { fullName } from '#text/name-label.ts';
import { nameList } from '#text/name-list.ts';
import { paths } from '#text/paths.ts';
import { Button } from '#ui/button.tsx';
import { useTranslation, type Translate } from '#ui/translate.ts';
import { Age } from '#widgets/age.tsx';
import { describeHandling, describeReason, failureStatus } from '#widgets/failure-text.ts';
import { Name } from '#widgets/name.tsx';
import { Status } from '#widgets/status.tsx';
import { describeQueryError } from '#flows/account/account-query-error.tsx';
import { useOpenCommand } from '#flows/open-command.ts';

/** More would push the body out of view. */
const shownAtFirst = 6;

/** Lists what has become of a message at each consumer of its stream. Another message needs another instance. */
export function ConsumerFates({ message }: { readonly message: FateSubject }) {
  const { t } = useTranslation();
  const heading = useId();
  const answer = useFates(message);
  const expected = Math.min(useStream(message.stream)?.consumers?.count ?? 0, shownAtFirst);
  const asOf = answer?.ok === true ? answer.value.asOf : null;
  return (
    // The reader announces a message once, and not each poll.
    <section aria-labelledby={heading} aria-live="off" data-testid="fates" className="flex flex-col gap-1">
      <div className="flex items-baseline justify-between gap-3">
        <h3 id={heading} className="type-strong">
          {t('shell:nav.consumers')}
        </h3>
        <span className="type-small text-text-3">{asOf !== null && <Age at={asOf} ago />}</span>
      </div>
      {answer?.ok === true ? (
        <FateList stream={message.stream} {...answer.value} />
      ) : (
        // As high as the list will be, so that the body stays in place.
        <p className="text-text-2" style={{ minHeight: `${String(1.75 * expected - 0.25)}rem` }}>
          {answer === null ? t('ui:loading') : describeQueryError(t, answer.error)}
        </p>
      )}
    </section>
  );
}

function FateList({ stream, fates, more, isPartial }: MessageFates & { readonly stream: StreamKey }) {
  const { t } = useTranslation();
  const [isWhole, setWhole] = useState(false);
  const shown = isWhole ? fates : fates.slice(0, shownAtFirst);
  return (
    <>
      {shown.length > 0 && (
        <ul className="grid grid-cols-[fit-content(35%)_max-content_minmax(0,1fr)] gap-x-4 gap-y-1">
          {shown.map((fate) => (
            <FateRow key={fate.consumer} stream={stream} fate={fate} />
          ))}
        </ul>
      )}
      {shown.length < fates.length ? (
        <Button size="small" look="quiet" className="self-start" onClick={() => setWhole(true)}>
          {t('fates:all', { number: fates.length - shown.length })}
        </Button>
      ) : (
        more > 0 && <p className="type-small text-text-2">{t('fates:more', { count: more })}</p>
      )}
      {(isPartial || fates.length === 0) && (
        <p className="text-text-2">{t(isPartial ? 'fates:partial' : 'fates:none')}</p>
      )}
    </>
  );
}

function FateRow({ stream, fate }: { readonly stream: StreamKey; readonly fate: ConsumerFate }) {
  const { t } = useTranslation();
  const cluster = useClusterKey();
  const open = useOpenCommand();
  const maySend = useFlows().FailureActions !== undefined;
  const { consumer, state } = fate;
  const failure = fate.state === 'failed' && maySend && isOpen(fate.failure.state) ? fate.failure : null;
  return (
    <li
      data-testid="fate"
      data-consumer={consumer}
      data-state={state}
      className="col-span-3 grid grid-cols-subgrid items-start"
    >
      <a
        href={paths.consumer(cluster, streamPlace(stream), consumer)}
        className="flex min-h-6 min-w-0 items-center hover:underline"
      >
        <Name text={consumer} />
      </a>
      <span className="flex min-h-6 items-center">
        <FateWord state={state} />
      </span>
      <span className="type-small flex min-h-6 flex-wrap items-center gap-x-3 text-text-2">
        <bdi className="min-w-0 py-1 wrap-anywhere">{describeFate(t, fate)}</bdi>
        {failure !== null && (
          <Button
            size="small"
            aria-label={t('fates:sendAgainTo', { consumer: fullName(consumer) })}
            onClick={() =>
              open({
                resend: {
                  kind: 'failures',
                  filter: { ...allFailures, account: failure.account, stream, consumer: failure.consumer },
                  only: [refOf(failure)],
                },
              })
            }
          >
            {t('fates:sendAgain')}
          </Button>
        )}
      </span>
    </li>
  );
}

const marks = { failed: 'warn', delivered: 'busy', unknown: 'unknown', acknowledged: 'ok' } as const;

/** Waiting and being filtered out are neither good nor bad, so they have no colour. */
function FateWord({ state }: Pick<Fate, 'state'>) {
  const { t } = useTranslation();
  const word = t(`fates:state.${state}`);
  if (state !== 'waiting' && state !== 'filteredOut') return <Status mark={marks[state]} word={word} />;
  const Icon = state === 'waiting' ? Circle : Minus;
  return (
    <span className="inline-flex items-center gap-1.5 text-text-2">
      <Icon size={12} strokeWidth={3} aria-hidden className="p-px" />
      {word}
    </span>
  );
}

function describeFate(t: Translate, fate: Fate): string {
  switch (fate.state) {
    case 'failed': {
      const { failure } = fate;
      const since = failure.state === 'waiting' ? '' : failureStatus(t, failure).word;
      return joinFacts([describeReason(t, failure), since, describeHandling(t, failure)]);
    }
    case 'waiting':
      return fate.isPaused ? t('fates:paused') : t('fates:unprocessed', { number: formatCount(fate.unprocessed) });
    case 'delivered':
      return t(fate.takesAcks ? 'fates:ackUnknown' : 'fates:noAcks');
    case 'unknown':
      return t(`fates:doubt.${fate.doubt}`);
    case 'filteredOut':
      return t('fates:takes', { filters: nameList(t, fate.filters.map(literal), 2) });
    case 'acknowledged':
      return '';
  }
}
