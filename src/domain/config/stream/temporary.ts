import { readRealSettings, realSettingsKey, type RealSettings } from '../../base/temporary-settings';
import type { StreamConfig } from './fields';

/** With Limits retention a full stream would discard messages that consumers still need, so it refuses new ones. */
export function withLimitsRetention(config: StreamConfig): StreamConfig {
  return { ...noting(config, { retention: 'interest', discard: config.discard }), retention: 'limits', discard: 'new' };
}

export function withMoreReplicas(config: StreamConfig, replicas: number): StreamConfig {
  return { ...noting(config, { replicas: 1 }), replicas };
}

/** Undoes either of the two. Returns the same object if the stream has no temporary settings. */
export function withRealSettings(config: StreamConfig): StreamConfig {
  const { [realSettingsKey]: noted, ...metadata } = config.metadata;
  const real = readRealSettings(noted);
  return real === null ? config : { ...config, ...real, metadata };
}

function noting(config: StreamConfig, real: RealSettings): StreamConfig {
  return { ...config, metadata: { ...config.metadata, [realSettingsKey]: JSON.stringify(real) } };
}
