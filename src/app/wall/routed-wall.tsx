import { Suspense } from 'react';
import { useTranslation } from '#ui/translate.ts';
import { useNow } from '#ui/use-now.ts';
import { formatWhen } from '#widgets/days.tsx';
import { WithTranslations } from '#app/screens.tsx';
import { PlainShell } from '#app/shell/plain-shell.tsx';
import { useCondition } from './use-condition.ts';

/** A page of the console on a wall. */
export function RoutedWall() {
  return <PlainShell head={<NotLive />} />;
}

function NotLive() {
  const { data, interruption } = useCondition(null);
  // Loaded from the start, because the service may be gone when the words are needed.
  return (
    <Suspense>
      <WithTranslations>{data !== null && interruption !== null && <Since time={data.asOf} />}</WithTranslations>
    </Suspense>
  );
}

function Since({ time }: { readonly time: number }) {
  const { t } = useTranslation();
  return (
    <p role="alert" data-testid="wall-not-live" className="type-title shrink-0 wall-amber px-5 py-3">
      {t('wall:notLive', { time: formatWhen(time, useNow()) })}
    </p>
  );
}
