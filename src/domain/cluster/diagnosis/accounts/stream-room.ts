import { approximate } from '#domain/base/count.ts';
import type { DurationMs, LocalMs } from '#domain/base/time.ts';
import type { StreamModel } from '#domain/cluster/model/cluster-model.ts';

/** The bytes of all replicas that a stream will add until one of its own limits stops its growth. Idle: none. */
export function roomOf({ config, state, clockShift }: StreamModel, now: LocalMs, window: DurationMs): number {
  if (config === null || state === null) return Infinity;
  if (state.lastTime === null || now - (state.lastTime + clockShift) > window) return 0;
  const { maxBytes, maxMessages, maxAge, replicas } = config;
  const bytes = approximate(state.bytes);
  const age = state.firstTime === null ? 0 : now - (state.firstTime + clockShift);
  const largest = Math.min(
    maxBytes === 'unlimited' ? Infinity : approximate(maxBytes),
    maxMessages === 'unlimited' ? Infinity : approximate(maxMessages) * messageSize(state),
    maxAge === 'unlimited' || age <= 0 ? Infinity : (bytes * maxAge) / age,
  );
  return Math.max(0, largest - bytes) * replicas;
}

export function messageSize({ bytes, messages }: NonNullable<StreamModel['state']>): number {
  return approximate(bytes) / Math.max(1, approximate(messages));
}
