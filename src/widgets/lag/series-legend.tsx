import { formatCount } from '#text/format.ts';
import { Message } from '#ui/message.tsx';
import { useTranslation } from '#ui/translate.ts';
import { Name } from '#widgets/name.tsx';
import { spread } from './chart-rows.ts';
import { chartHeight, heightOf, plot } from './chart-size.ts';
import type { SeriesStyle } from './series-style.ts';

export interface SeriesLine {
  readonly key: string;
  readonly label: string;
  /** `null` in the chart of one stream. */
  readonly stream: string | null;
  readonly server: string;
  readonly look: SeriesStyle;
  /** The peak and the latest value; `null` if unknown. */
  readonly peak: number | null;
  readonly now: number | null;
  /** `false` if its history was dropped. */
  readonly kept: boolean;
}

/** Two lines of text plus spacing, in px. */
const apart = 36;

/**
 * Labels the lines at their ends, or in a list below on a phone. Lines without a current value are labelled at the
 * bottom.
 */
export function SeriesLegend({ lines, top }: { readonly lines: readonly SeriesLine[]; readonly top: number }) {
  const places = spread(
    lines.map(({ now }) => heightOf(now ?? 0, top) - apart / 2),
    apart,
    chartHeight - plot.bottom - apart / 2,
  );
  return (
    <ul className="relative flex flex-col gap-1.5 py-1 @3xl:block @3xl:py-0">
      {lines.map((line, index) => (
        <li key={line.key} className="@3xl:absolute @3xl:inset-x-0" style={{ top: Math.max(places[index] ?? 0, 0) }}>
          <Named line={line} />
        </li>
      ))}
    </ul>
  );
}

function Named({ line: { stream, server, look, now, peak: highest, kept } }: { readonly line: SeriesLine }) {
  const { t } = useTranslation();
  const word = !kept ? t('lag:history.dropped') : now === null ? t('lag:history.unknownNow') : formatCount(now);
  const peak = kept && highest !== null ? t('lag:history.peak', { amount: formatCount(highest) }) : '';
  return (
    <span className="flex items-start gap-2">
      <svg width="18" height="16" aria-hidden="true" className="shrink-0">
        <line x1="0" x2="18" y1="8" y2="8" stroke={look.colour} strokeWidth="2" strokeDasharray={look.dash} />
      </svg>
      <span className="type-small min-w-0">
        <span className="flex whitespace-pre text-text">
          {stream === null ? (
            <Name text={server} among="server" />
          ) : (
            <Message
              id="lag:board.replica"
              elements={{
                stream: <Name text={stream} among="stream" />,
                server: <Name text={server} among="server" className="max-w-12 shrink-0" />,
              }}
            />
          )}
        </span>
        <span className={now === null ? 'block text-unknown-ink' : 'block text-text-2'}>
          {word}
          {peak !== '' && <span className="text-text-3"> · {peak}</span>}
        </span>
      </span>
    </span>
  );
}
