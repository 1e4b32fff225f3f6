import type { StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { formatAge, unknownText } from '#text/format.ts';
import { formatExact } from '#text/locale.ts';
import { useTranslation } from '#ui/translate.ts';
import { useNow } from '#ui/use-now.ts';

/** Whether a stream's values are the last known ones. */
export function isLastKnown({ source, mark }: StreamModel): boolean {
  return source !== 'reported' || mark === 'unknown';
}

/** The oldest message that a stream still holds, or the last that it stored. */
export type StreamEnd = 'first' | 'last';

/** When the message was stored, by the server's clock. `none`: there is no such message. `null`: unknown. */
export function messageTime({ state }: StreamModel, end: StreamEnd): number | 'none' | null {
  if (state === null) return null;
  if (end === 'first') return state.messages === 0 ? 'none' : state.firstTime;
  return state.lastSeq === 0 ? 'none' : state.lastTime;
}

/** Orders streams by the time of a message: those without one first, unknown ones last. */
export function byMessageTime(end: StreamEnd): (a: StreamModel, b: StreamModel) => number {
  const rank = (stream: StreamModel) => {
    const time = messageTime(stream, end);
    return time === null ? Number.MAX_SAFE_INTEGER : time === 'none' ? 0 : time + stream.clockShift;
  };
  return (a, b) => rank(a) - rank(b);
}

/** The ticking age of a stream's first or last message, with the server's own timestamp on hover. */
export function MessageTime({ stream, end }: { readonly stream: StreamModel; readonly end: StreamEnd }) {
  const { t } = useTranslation();
  const now = useNow();
  const time = messageTime(stream, end);
  if (time === null || (time === 'none' && isLastKnown(stream))) return unknownText;
  if (time === 'none') return <span className="text-text-3">{t(`streams:noMessage.${end}`)}</span>;
  const age = formatAge(Math.max(now - time - stream.clockShift, 0));
  // Messages may have come and gone since the last report, so the age is only an upper bound.
  const isBound = isLastKnown(stream);
  return (
    <time
      dateTime={new Date(time).toISOString()}
      title={formatExact(time)}
      className={isBound ? 'text-text-3' : undefined}
    >
      {t('model:ago', { age: isBound ? `≤ ${age}` : age })}
    </time>
  );
}
