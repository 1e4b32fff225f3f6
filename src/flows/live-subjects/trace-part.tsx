import { useState, type SubmitEvent } from 'react';
import { useRunAccountQuery, type AccountQueryResult } from '#state/account/use-account-query.ts';
import { Button } from '#ui/button.tsx';
import { Notice } from '#ui/notice.tsx';
import { useTranslation } from '#ui/translate.ts';
import { currentTime } from '#ui/use-now.ts';
import { describeQueryFailure } from '#flows/account/failure-text.ts';
import { TargetFields, targetRefusal, type SubjectTarget } from './target-fields.tsx';
import { TraceDrawing } from './trace-drawing.tsx';

interface Traced {
  readonly subject: string;
  readonly at: number;
  readonly result: AccountQueryResult<'trace'>;
}

/** Traces a subject, and draws the result. */
export function TracePart({ target }: { readonly target: SubjectTarget }) {
  const { t } = useTranslation();
  const ask = useRunAccountQuery();
  const [traced, setTraced] = useState<Traced | 'tracing' | null>(null);
  const { account, subject } = target;
  const isTracing = traced === 'tracing';
  const refused = isTracing ? t('live-subjects:trace.tracing') : targetRefusal(t, target, 'send');
  const trace = async (event: SubmitEvent) => {
    event.preventDefault();
    if (refused !== undefined) return;
    target.onUse();
    setTraced('tracing');
    const result = await ask('trace', { account, subject });
    setTraced({ subject, at: currentTime(), result });
  };
  return (
    <>
      <form noValidate className="flex flex-wrap items-start gap-x-3 gap-y-2" onSubmit={(event) => void trace(event)}>
        <TargetFields target={target} use="send" />
        <div className="pt-5">
          <Button type="submit" look="primary" className="h-8" refused={refused}>
            {t(isTracing ? 'live-subjects:trace.tracing' : 'live-subjects:trace.start')}
          </Button>
        </div>
      </form>
      {traced !== null && !isTracing && <Outcome {...traced} />}
    </>
  );
}

function Outcome({ subject, at, result }: Traced) {
  const { t } = useTranslation();
  if (!result.ok) {
    const isDenied = 'kind' in result.error && result.error.kind === 'denied';
    return (
      <Notice tone="crit" announce title={describeQueryFailure(t, result.error)}>
        {isDenied && t('live-subjects:trace.deniedBody')}
      </Notice>
    );
  }
  if (result.value.kind === 'refused')
    return (
      <Notice tone="warn" announce title={t('live-subjects:trace.refused')}>
        {t(`live-subjects:trace.why.${result.value.why}`)}
      </Notice>
    );
  return <TraceDrawing subject={subject} at={at} reports={result.value.reports} />;
}
