import { useState } from 'react';
import { approximate } from '#domain/base/count.ts';
import { freeBytes } from '#domain/cluster/placement/constraints.ts';
import { estimateStorage, type StorageEstimate } from '#domain/config/form/estimate.ts';
import { bytesText as typeableBytes, parseBytes, parseCount } from '#domain/config/form/units.ts';
import type { StreamContext } from '#domain/config/stream/context.ts';
import type { StreamConfig } from '#domain/config/stream/fields.ts';
import { previewPlacement } from '#domain/config/stream/placement-preview.ts';
import { ok } from '#lib/result.ts';
import { formatBytes, formatDuration, unknownText } from '#text/format.ts';
import { joinFacts } from '#text/locale.ts';
import { TextField } from '#ui/field.tsx';
import { KeyValues } from '#ui/key-values.tsx';
import { Panel } from '#ui/panel.tsx';
import { useTranslation, type Translate } from '#ui/translate.ts';
import type { Traffic } from './measured-traffic.ts';

export interface EstimatesProps {
  readonly config: StreamConfig;
  readonly context: StreamContext;
  /** Of an existing stream; `null` if it cannot be measured. A new stream starts from an example. */
  readonly traffic?: Traffic | null | undefined;
}

const example: Traffic = { rate: 100, size: 1024 };

/** Ten years in ms. Longer forecasts are meaningless. */
const maxForecastMs = 10 * 365 * 86_400_000;

/** Estimates the bytes per day at the measured rate or one that the user enters, and the effect on the servers' storage. */
export function Estimates({ config, context, traffic = example }: EstimatesProps) {
  const { t } = useTranslation();
  const [typedRate, setRate] = useState<string | null>(null);
  const [typedSize, setSize] = useState<string | null>(null);
  const rate = typedRate ?? (traffic === null ? '' : String(Number(traffic.rate.toPrecision(2))));
  const size = typedSize ?? (traffic === null ? '' : typeableBytes(Math.round(traffic.size)));
  // A slow stream stores a fraction of a message per second.
  const perSecond = Number(rate) > 0 && Number.isFinite(Number(rate)) ? ok(Number(rate)) : parseCount(rate);
  const bytes = parseBytes(size);
  const forecast =
    perSecond.ok && bytes.ok && perSecond.value >= 0 && bytes.value >= 0
      ? estimateStorage(config, { rate: approximate(perSecond.value), size: approximate(bytes.value) })
      : null;
  const replicaCount = Math.max(Number(config.replicas), 1);
  const minFreeBytes = leastFree(config, context);
  return (
    <Panel title={t('wizard:estimate.title')}>
      <div className="flex flex-col gap-3" data-testid="wizard-estimate">
        <div className="grid grid-cols-2 gap-2">
          <TextField
            label={t('wizard:estimate.rate')}
            mono
            value={rate}
            error={perSecond.ok || rate === '' ? undefined : t(`wizard:fault.${perSecond.error}`)}
            onChange={({ target }) => setRate(target.value)}
          />
          <TextField
            label={t('wizard:estimate.size')}
            mono
            value={size}
            error={bytes.ok || size === '' ? undefined : t(`wizard:fault.${bytes.error}`)}
            onChange={({ target }) => setSize(target.value)}
          />
        </div>
        <KeyValues
          items={[
            {
              label: t('wizard:estimate.perDay'),
              value:
                forecast === null
                  ? unknownText
                  : t('wizard:estimate.perDayValue', {
                      one: bytesText(forecast.bytesPerDay),
                      all: bytesText(forecast.bytesPerDay * replicaCount),
                    }),
            },
            {
              label: t('wizard:estimate.settled'),
              value: forecast === null ? unknownText : whenFull(t, forecast),
            },
          ]}
        />
        {forecast !== null && minFreeBytes !== null && (
          <p className={forecast.settled !== null && forecast.settled > minFreeBytes ? 'text-warn-ink' : 'text-text-2'}>
            {capacityNote(t, forecast, minFreeBytes)}
          </p>
        )}
        <p className="type-small text-text-3">
          {t(
            context.edited !== null && traffic !== null && typedRate === null && typedSize === null
              ? 'wizard:estimate.measured'
              : 'wizard:estimate.perServer',
          )}
        </p>
      </div>
    </Panel>
  );
}

const bytesText = (value: number) => formatBytes(Math.round(value));

/** The size at which the stream stops growing, which limit stops it, and when. */
function whenFull(t: Translate, { settled, by, fullAfter, isLimitedPerSubject }: StorageEstimate): string {
  if (settled === null || by === null)
    return t(isLimitedPerSubject ? 'wizard:estimate.growsBySubjects' : 'wizard:estimate.grows');
  const facts = [t('wizard:estimate.perReplica', { size: bytesText(settled) }), t(`wizard:estimate.limitedBy.${by}`)];
  if (fullAfter === null) return joinFacts(facts);
  const ms = fullAfter * 1000;
  return joinFacts([
    ...facts,
    ms > maxForecastMs
      ? t('wizard:estimate.reachedAfterYears')
      : t('wizard:estimate.reachedAfter', { time: formatDuration(ms) }),
  ]);
}

/** How the estimate compares with the free space of the fullest eligible server. */
function capacityNote(
  t: Translate,
  { settled, bytesPerDay, isLimitedPerSubject }: StorageEstimate,
  minFreeBytes: number,
): string {
  const free = bytesText(minFreeBytes);
  if (settled !== null && settled > minFreeBytes) return t('wizard:estimate.tooMuch', { free });
  if (settled !== null || isLimitedPerSubject || bytesPerDay <= 0) return t('wizard:estimate.room', { free });
  const ms = (minFreeBytes / bytesPerDay) * 86_400_000;
  return ms > maxForecastMs
    ? t('wizard:estimate.fullInYears', { free })
    : t('wizard:estimate.fullIn', { free, time: formatDuration(ms) });
}

/** Returns the free bytes of the fullest server that could hold a replica; `null` if none has a known limit. */
function leastFree(config: StreamConfig, { room }: StreamContext): number | null {
  if (room === null) return null;
  const free = previewPlacement(config, room).candidates.flatMap(({ server, obstacles }) => {
    const model = room.fit.servers.get(server);
    const bytes = model === undefined || obstacles.length > 0 ? null : freeBytes(model, config.storage);
    return bytes === null || bytes === 'unlimited' ? [] : [approximate(bytes)];
  });
  return free.length === 0 ? null : Math.min(...free);
}
