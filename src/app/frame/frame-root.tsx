import type { ReactNode } from 'react';
import { Button } from '#ui/button.tsx';
import { Mark } from '#ui/mark.tsx';
import { Skeleton } from '#ui/skeleton.tsx';
import { useTranslation } from '#ui/translate.ts';
import { Banner } from '#app/shell/banner.tsx';
import { problemText, type Problem, type ProblemSource } from './problems.ts';

export interface FrameRootProps {
  readonly problems: Readonly<Partial<Record<ProblemSource, Problem>>>;
  /** `null`: there is no data to show. */
  readonly pages: ReactNode;
  readonly onRetry: () => void;
  readonly onDismiss: (source: ProblemSource) => void;
}

/** The pages, or why there are none. */
export function FrameRoot({ problems, pages, onRetry, onDismiss }: FrameRootProps) {
  const { t } = useTranslation();
  const { start, build, lost, failed, cluster, width, route } = problems;
  const action = (label: string, act: () => void) => <Button onClick={act}>{label}</Button>;
  let screen: ReactNode = null;
  if (start !== undefined) {
    const reload = start.code === 'load-failed' && action(t('shell:banner.reload'), () => location.reload());
    screen = <Obstacles problems={[start]} action={reload} />;
  } else if (width !== undefined) screen = <Obstacles problems={[width]} />;
  else if (pages === null) {
    const ofToken = [lost, failed?.code === lost?.code ? undefined : failed].filter((one) => one !== undefined);
    if (build !== undefined) screen = <Obstacles problems={[build]} />;
    else if (ofToken.length > 0) screen = <Obstacles problems={ofToken} action={action(t('ui:retry'), onRetry)} />;
    else if (cluster !== undefined) screen = <Obstacles problems={[cluster]} />;
    else screen = <Skeleton label={t('ui:loading')} lines={5} className="p-5" />;
  }
  return (
    <>
      {screen}
      {/* Hidden and not removed, so that a frame that is widened again has lost nothing. */}
      <div hidden={screen !== null} className="flex h-dvh flex-col in-data-auto-height:h-auto">
        {screen === null && route !== undefined && (
          <div data-problem={route.code}>
            <Banner tone="warn" {...problemText(route, t)} action={action(t('ui:close'), () => onDismiss('route'))} />
          </div>
        )}
        <div className="min-h-0 flex-1 *:max-h-full">{pages}</div>
      </div>
    </>
  );
}

function Obstacles({ problems, action }: { readonly problems: readonly Problem[]; readonly action?: ReactNode }) {
  const { t } = useTranslation();
  // Late, because a token that expired during sleep is replaced in a moment.
  return (
    <main className="appear-late mx-auto flex max-w-xl flex-col items-start gap-4 px-3 py-6 wrap-anywhere sm:py-10">
      {problems.map((problem) => {
        const { title, body } = problemText(problem, t);
        return (
          <div key={problem.code} role="alert" data-problem={problem.code} className="flex gap-2.5">
            <Mark tone="warn" className="mt-1" />
            <div className="flex min-w-0 flex-col gap-1">
              <h1 className="type-strong">{title}</h1>
              <p className="text-text-2">{body}</p>
            </div>
          </div>
        );
      })}
      <div className="ml-5.5 empty:hidden">{action}</div>
    </main>
  );
}
