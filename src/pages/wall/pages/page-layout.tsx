import { clsx } from 'clsx';
import type { ReactNode } from 'react';
import type { ClusterRow } from '#contract/features/cluster.ts';
import { useTranslation } from '#ui/translate.ts';
import type { OverviewHeadline } from '#text/overview-headline.ts';
import type { WallPage } from '#widgets/wall/wall-settings.ts';

export interface WallPageProps {
  readonly cluster: ClusterRow;
  readonly headline: OverviewHeadline;
}

interface PageLayoutProps {
  readonly page: WallPage;
  /** `null` until the page's data has arrived. */
  readonly sentence: string | null;
  readonly detail?: string;
  /** The sentence is all there is to say, so it gets the middle of the screen. */
  readonly hasNoRows?: boolean;
  readonly children?: ReactNode;
}

/** A page: its name, one sentence, and the rows or the chart behind that sentence. */
export function PageLayout({ page, sentence, detail = '', hasNoRows = false, children }: PageLayoutProps) {
  const { t } = useTranslation();
  return (
    <div className={clsx('flex min-h-0 flex-1 flex-col px-8 pt-4 pb-7', hasNoRows && 'justify-center')}>
      <p className="text-text-2">{t(`wall:page.${page}`)}</p>
      <h1
        data-testid="wall-sentence"
        className={clsx(
          'line-clamp-2 shrink-0 text-pretty wrap-anywhere portrait:line-clamp-5',
          hasNoRows ? 'wall-figure' : 'wall-sentence',
        )}
      >
        {sentence}
      </h1>
      <p
        data-testid="wall-detail"
        className="wall-name mb-4 line-clamp-2 shrink-0 font-normal text-text-2 wrap-anywhere portrait:line-clamp-4"
      >
        {detail}
      </p>
      {!hasNoRows && children}
    </div>
  );
}
