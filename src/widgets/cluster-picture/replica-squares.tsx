import { clsx } from 'clsx';
import { useTranslation } from '#ui/translate.ts';
import { squareKinds, type SquareKind } from './squares.ts';

/** Each kind differs in shape too. Leadership is a role, so it has no colour of a state. */
const looks: Readonly<Record<SquareKind, string>> = {
  leader: 'border-text-2 bg-text-2',
  follower: 'border-text-3',
  behind: 'rounded-full border-busy bg-busy',
  damaged: 'rotate-45 scale-90 border-crit bg-crit',
  unknown: 'rounded-full border-dashed border-unknown',
};

function Square({ kind }: { readonly kind: SquareKind }) {
  return <span data-square={kind} className={clsx('block size-[0.7em] shrink-0 border-[0.08em]', looks[kind])} />;
}

/** Has the size of the text around it, which says the same in figures. */
export function ReplicaSquares({ squares }: { readonly squares: readonly SquareKind[] }) {
  return (
    <span aria-hidden className="flex min-h-[0.7em] flex-wrap content-start gap-[0.17em]">
      {squares.map((kind, index) => (
        <Square key={index} kind={kind} />
      ))}
    </span>
  );
}

export function SquaresLegend({ perSquare }: { readonly perSquare: number }) {
  const { t } = useTranslation();
  return (
    <span aria-hidden className="flex flex-wrap items-center gap-x-[1em]">
      <span>{t('overview:picture.scale', { count: perSquare })}</span>
      {squareKinds.map((kind) => (
        <span key={kind} className="flex items-center gap-[0.4em]">
          <Square kind={kind} />
          {t(`overview:picture.square.${kind}`)}
        </span>
      ))}
    </span>
  );
}
