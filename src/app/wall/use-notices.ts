import type { DurationMs } from '#domain/base/time.ts';
import type { ServerModel } from '#domain/cluster/model/cluster-model.ts';
import { isObserverSafe } from '#domain/session/access/observer-safety.ts';
import { useServers } from '#state/cluster/use-rows.ts';
import { useEngine } from '#state/engine/engine-context.tsx';
import { useEngineState } from '#state/engine/use-engine-state.ts';
import { formatDuration } from '#text/format.ts';
import { literal, shorten } from '#text/literal.ts';
import { formatList } from '#text/locale.ts';
import { useTranslation } from '#ui/translate.ts';
import type { ParameterFault } from '#widgets/wall/wall-settings.ts';

/** A smaller difference between the clocks is corrected without mention (ms). */
const maxUnmentionedOffset: DurationMs = 5000;
const maxParametersShown = 3;
const maxParameterLength = 24;

/** What somebody should put right, although the wall runs. */
export function useNotices(faults: readonly ParameterFault[]): readonly string[] {
  const { t } = useTranslation();
  const { home } = useEngine();
  const { clockOffset } = useEngineState();
  const servers = useServers().rows;
  const clock = home === 'service' ? 'service' : 'servers';
  const offset = home === 'service' ? clockOffset : offsetOf(servers);
  const unsafe = servers.find(({ version }) => home === 'worker' && isObserverSafe(version) === false);
  const amount = formatDuration(Math.abs(offset));
  const ignored = (['unknown', 'invalid'] as const).flatMap((kind) => {
    // The value of an unknown parameter may be a secret that was put in the wrong place.
    const own = faults.filter((fault) => fault.kind === kind);
    const texts = own.map(({ name, value }) => (kind === 'unknown' ? name : `${name}=${value}`));
    const shown = texts.slice(0, maxParametersShown).map((text) => literal(shorten(text, maxParameterLength)));
    const parameters = formatList(own.length > shown.length ? [...shown, '…'] : shown, 'comma');
    return own.length === 0 ? [] : [t(`wall-status:notice.${kind}`, { count: own.length, parameters })];
  });
  return [
    ...ignored,
    ...(Math.abs(offset) <= maxUnmentionedOffset
      ? []
      : [t(`wall-status:notice.clock.${clock}.${offset > 0 ? 'behind' : 'ahead'}`, { amount })]),
    ...(unsafe === undefined ? [] : [t('wall-status:notice.unsafe', { version: literal(unsafe.version ?? '') })]),
  ];
}

/** How far the servers' clocks are ahead of the engine's: the median, from their start times by either clock. */
function offsetOf(servers: readonly ServerModel[]): DurationMs {
  const offsets = servers
    .flatMap(({ presence, started, upSince }) =>
      presence.kind === 'answering' && started !== null && upSince !== null ? [started - upSince] : [],
    )
    .sort((a, b) => a - b);
  // A delayed reply only ever makes a clock seem behind.
  return offsets[Math.floor(offsets.length / 2)] ?? 0;
}
