import { clsx } from 'clsx';
import type { ReactNode } from 'react';
import { useClusterLabel } from '#state/service/served-cluster.ts';
import { formatAge } from '#text/format.ts';
import { formatClock } from '#text/locale.ts';
import { useTranslation } from '#ui/translate.ts';
import { useNow } from '#ui/use-now.ts';
import { Name } from '#widgets/name.tsx';
import type { Liveness } from '#widgets/wall/liveness.ts';
import { WallMark } from './wall-mark.tsx';

interface WallHeadProps {
  readonly liveness: Exclude<Liveness, { readonly state: 'stale' }>;
  /** On a coloured band. */
  readonly isPlain?: boolean;
  readonly children?: ReactNode;
}

/** The top line: which cluster, whether the data is live, and a clock whose seconds show that the display works. */
export function WallHead({ liveness, isPlain = false, children }: WallHeadProps) {
  const { t } = useTranslation();
  const isLate = liveness.state === 'late';
  return (
    <header className="wall-name flex flex-wrap items-center gap-x-5 px-8 pt-5">
      <ClusterName />
      <span className="flex items-center gap-2 font-normal whitespace-nowrap">{children}</span>
      <span className="ml-auto flex items-center gap-6 whitespace-nowrap">
        <span
          data-testid="wall-liveness"
          className={clsx('flex items-center gap-2 font-normal', isLate && 'wall-amber px-3')}
        >
          <WallMark tone={isLate ? 'warn' : 'ok'} isPlain={isPlain || isLate} />
          {isLate ? t('wall:late', { age: formatAge(liveness.age) }) : t('wall:live')}
        </span>
        <Clock />
      </span>
    </header>
  );
}

export function ClusterName() {
  return <Name text={useClusterLabel() ?? ''} among="cluster" className="max-w-[15em]" />;
}

export function Clock() {
  return <time>{formatClock(useNow())}</time>;
}
