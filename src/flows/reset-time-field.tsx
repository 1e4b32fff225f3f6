import { useEffect, useEffectEvent, useState } from 'react';
import type { Count } from '#domain/base/count.ts';
import type { StreamKey } from '#domain/base/ids.ts';
import { serverMs } from '#domain/base/time.ts';
import { useAccountQuery } from '#state/account/use-account-query.ts';
import { formatMoment } from '#text/locale.ts';
import { readMoment } from '#text/typed-period.ts';
import { TextField } from '#ui/field.tsx';
import { useTranslation } from '#ui/translate.ts';
import { currentTime } from '#ui/use-now.ts';

interface ResetTimeFieldProps {
  readonly stream: StreamKey;
  /** 0 while the text stands for no message, which the plan refuses. */
  readonly onSequence: (sequence: Count) => void;
}

/** Servers reset a consumer only to a sequence, so this looks up the first message that was stored since a time. */
export function ResetTimeField({ stream, onSequence }: ResetTimeFieldProps) {
  const { t } = useTranslation();
  const [{ text, time }, setTyped] = useState<{ text: string; time: number | null }>({ text: '', time: null });
  const asked = { stream, time: serverMs(time ?? 0) };
  const answer = useAccountQuery('sequenceAt', asked, { enabled: time !== null, keep: false });
  const found = time === null ? null : answer;
  const sequence = found?.ok === true ? (found.value ?? 0) : 0;
  const tell = useEffectEvent(onSequence);
  useEffect(() => tell(sequence), [sequence]);
  const since = { time: formatMoment(time ?? 0) };
  return (
    <TextField
      mono
      label={t('effects:pick.time')}
      placeholder="03:10"
      value={text}
      hint={time === null ? t('effects:pick.timeHint') : t('effects:pick.timeRead', since)}
      error={
        found === null || sequence !== 0
          ? undefined
          : t(found.ok ? 'effects:pick.timeEmpty' : 'effects:pick.timeUnread', since)
      }
      onChange={({ target: { value } }) => setTyped({ text: value, time: readMoment(value, currentTime()) })}
    />
  );
}
