import { clsx } from 'clsx';
import { useMemo } from 'react';
import type { StreamingSystem } from '#domain/streaming/system/system.ts';
import { joinSentences } from '#text/locale.ts';
import { Mark } from '#ui/mark.tsx';
import { toneText, toneTint } from '#ui/tone.ts';
import { useTranslation } from '#ui/translate.ts';
import { Age } from '#widgets/age.tsx';
import { headlineOf } from './headline-text.ts';

/** The state of a system in a sentence. The age ticks, so it stays outside what is announced. */
export function Headline({ system, isStale }: { readonly system: StreamingSystem; readonly isStale: boolean }) {
  const { t } = useTranslation();
  const { state, tone: lastTone, title, sentences } = useMemo(() => headlineOf(t, system), [t, system]);
  const tone = isStale ? 'unknown' : lastTone;
  return (
    <div
      data-testid="streaming-headline"
      data-state={isStale ? 'stale' : state}
      data-tone={tone}
      className={clsx('flex shrink-0 flex-wrap gap-x-2.5 rounded-panel p-3', toneTint[tone])}
    >
      <Mark tone={tone} className="mt-1" />
      <div role="status" className="flex min-w-0 flex-1 basis-4/5 flex-col gap-1 wrap-anywhere">
        <p className={clsx('type-strong', toneText[tone])}>
          {isStale ? t('streaming:headline.stale', { title }) : title}
        </p>
        <p className="max-w-[110ch] text-text-2 empty:hidden">
          {isStale ? t('streaming:why.stale') : joinSentences(sentences)}
        </p>
      </div>
      <p className="type-small ml-auto text-text-2">
        <Age at={system.at} ago />
      </p>
    </div>
  );
}
