import { useState } from 'react';
import type { AssetCommand } from '#domain/actions/commands/asset-commands.ts';
import type { Plan } from '#domain/actions/commands/command.ts';
import { count, type Count } from '#domain/base/count.ts';
import { consumerPlace } from '#domain/base/ids.ts';
import { serverMs } from '#domain/base/time.ts';
import { useMay } from '#state/sign-in/use-person.ts';
import { Select, TextField } from '#ui/field.tsx';
import { useTranslation } from '#ui/translate.ts';
import { currentTime } from '#ui/use-now.ts';
import { ResetTimeField } from './reset-time-field.tsx';

type AssetCommandOf<Kind extends AssetCommand['kind']> = Extract<AssetCommand, { readonly kind: Kind }>;

interface AssetChoiceProps<Kind extends AssetCommand['kind']> {
  readonly command: AssetCommandOf<Kind>;
  readonly onChange: (command: AssetCommandOf<Kind>) => void;
}

const minute = 60_000;
const pauseDurations = {
  quarter: 15 * minute,
  hour: 60 * minute,
  shift: 8 * 60 * minute,
  day: 24 * 60 * minute,
  week: 7 * 24 * 60 * minute,
} as const;
const timeIds = ['quarter', 'hour', 'shift', 'day', 'week', 'other'] as const;
type TimeId = (typeof timeIds)[number];

/** Chooses how long delivery is paused. The deadline is computed once, at selection. */
export function PauseChoice({ command, onChange }: AssetChoiceProps<'consumerPause'>) {
  const { t } = useTranslation();
  const [chosen, setChosen] = useState<TimeId>('hour');
  const options = timeIds.map((value) => ({ value, label: t(`effects:pick.pauseTimes.${value}`) }));
  const choose = (id: TimeId) => {
    setChosen(id);
    if (id !== 'other') onChange({ ...command, until: serverMs(currentTime() + pauseDurations[id]) });
  };
  return (
    <>
      <Select label={t('effects:pick.pauseFor')} value={chosen} options={options} onValue={choose} />
      {chosen === 'other' && (
        <TextField
          type="datetime-local"
          label={t('effects:pick.pauseUntil')}
          hint={t('effects:pick.pauseUntilHint')}
          defaultValue={command.until === null ? '' : localText(command.until)}
          onChange={(event) => {
            const until = Date.parse(event.target.value);
            if (!Number.isNaN(until)) onChange({ ...command, until: serverMs(until) });
          }}
        />
      )}
    </>
  );
}

/** Formats a time for a `datetime-local` input: in the browser's time zone, to the minute. */
function localText(at: number): string {
  return new Date(at - new Date(at).getTimezoneOffset() * minute).toISOString().slice(0, 16);
}

/** Chooses between resetting to the ack floor, to a sequence and to a time. */
export function ResetChoice({
  command,
  plan,
  onChange,
}: AssetChoiceProps<'consumerReset'> & { readonly plan: Plan | null }) {
  const { t } = useTranslation();
  const [isByTime, setByTime] = useState(false);
  const mayRead = useMay('query:sequenceAt');
  const options = [
    { value: 'floor', label: t('effects:pick.resetFloor') },
    { value: 'sequence', label: t('effects:pick.resetSequence') },
    ...(mayRead ? [{ value: 'time', label: t('effects:pick.resetTime') }] : []),
  ];
  const by = isByTime ? 'time' : command.sequence === null ? 'floor' : 'sequence';
  const next = plan?.effect.kind === 'consumerResets' ? plan.effect.to : null;
  return (
    <>
      <Select
        label={t('effects:pick.resetTo')}
        value={by}
        options={options}
        onValue={(value) => {
          setByTime(value === 'time');
          onChange({ ...command, sequence: value === 'floor' ? null : value === 'time' ? 0 : (next ?? 1) });
        }}
      />
      {isByTime && (
        <ResetTimeField
          stream={consumerPlace(command.consumer).stream}
          onSequence={(sequence) => onChange({ ...command, sequence })}
        />
      )}
      {!isByTime && command.sequence !== null && (
        <CountField
          label={t('effects:pick.sequence')}
          value={command.sequence}
          onValue={(sequence) => onChange({ ...command, sequence })}
        />
      )}
    </>
  );
}

/** Chooses which messages to purge: by subject, before a sequence, or all but the newest. */
export function PurgeChoice({ command, onChange }: AssetChoiceProps<'streamPurge'>) {
  const { t } = useTranslation();
  const { filter, upToSequence, keep } = command;
  const what = upToSequence !== null ? 'upTo' : keep !== null ? 'keep' : 'all';
  const options = [
    { value: 'all', label: t('effects:pick.purgeAll') },
    { value: 'upTo', label: t('effects:pick.purgeUpTo') },
    { value: 'keep', label: t('effects:pick.purgeKeep') },
  ] as const;
  return (
    <>
      <TextField
        label={t('effects:pick.purgeSubject')}
        hint={t('effects:pick.purgeSubjectHint')}
        mono
        value={filter ?? ''}
        onChange={({ target }) => onChange({ ...command, filter: target.value === '' ? null : target.value })}
      />
      <Select
        label={t('effects:pick.purgeWhat')}
        value={what}
        options={options}
        onValue={(value) =>
          onChange({ ...command, upToSequence: value === 'upTo' ? 1 : null, keep: value === 'keep' ? 1 : null })
        }
      />
      {upToSequence !== null && (
        <CountField
          label={t('effects:pick.purgeSequence')}
          value={upToSequence}
          onValue={(value) => onChange({ ...command, upToSequence: value })}
        />
      )}
      {keep !== null && (
        <CountField
          label={t('effects:pick.purgeKept')}
          value={keep}
          onValue={(value) => onChange({ ...command, keep: value })}
        />
      )}
    </>
  );
}

/** Chooses whether the message's bytes are overwritten. */
export function EraseChoice({ command, onChange }: AssetChoiceProps<'messageDelete'>) {
  const { t } = useTranslation();
  const options = [
    { value: 'plain', label: t('effects:pick.deletePlain') },
    { value: 'erase', label: t('effects:pick.deleteErase') },
  ] as const;
  return (
    <Select
      label={t('effects:pick.deletion')}
      value={command.erase ? 'erase' : 'plain'}
      options={options}
      onValue={(value) => onChange({ ...command, erase: value === 'erase' })}
    />
  );
}

interface CountFieldProps {
  readonly label: string;
  readonly value: Count;
  readonly onValue: (value: Count) => void;
}

/** An exact integer of up to 20 digits. Any other input yields 0, which is never sent to a server. */
function CountField({ label, value, onValue }: CountFieldProps) {
  const [text, setText] = useState(value === 0 ? '' : String(value));
  return (
    <TextField
      label={label}
      inputMode="numeric"
      value={text}
      onChange={({ target }) => {
        setText(target.value);
        onValue(/^\s*\d{1,20}\s*$/.test(target.value) ? count(BigInt(target.value.trim())) : 0);
      }}
    />
  );
}
