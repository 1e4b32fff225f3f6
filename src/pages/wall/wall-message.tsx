import { clsx } from 'clsx';
import { formatClock } from '#text/locale.ts';
import type { Tone } from '#ui/tone.ts';
import { useNow } from '#ui/use-now.ts';
import { WallMark } from './wall-mark.tsx';
import { WallScreen } from './wall-screen.tsx';

interface WallMessageProps {
  /** `warn` and `crit` put the title on a band of that colour. */
  readonly tone: Exclude<Tone, 'ok'>;
  readonly title: string;
  readonly lines: readonly string[];
}

/** Says why a wall has no data. */
export function WallMessage({ tone, title, lines }: WallMessageProps) {
  const band = { warn: 'wall-amber', crit: 'bg-crit text-on-crit', busy: null, unknown: null }[tone];
  return (
    <WallScreen scale={1} data-testid="wall-message" data-state={tone} className="wall-hatched">
      <h1 className={clsx('wall-figure flex items-center gap-6 px-8 py-10', band)}>
        <WallMark tone={tone} isPlain={band !== null} />
        <span className="line-clamp-3 wrap-anywhere portrait:line-clamp-6">{title}</span>
      </h1>
      <div className="wall-lead flex min-h-0 flex-1 flex-col gap-4 overflow-clip px-8 pt-8 wrap-anywhere">
        {lines.map((line) => (
          <p key={line}>{line}</p>
        ))}
      </div>
      <p className="wall-name px-8 pb-6 text-right text-text-2">{formatClock(useNow())}</p>
    </WallScreen>
  );
}
