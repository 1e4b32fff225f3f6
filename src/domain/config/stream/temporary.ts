import { readRealSettings, realSettingsKey, type RealSettings } from '#domain/base/temporary-settings.ts';
import type { StreamConfig } from './fields.ts';

/** With Limits retention a full stream would discard messages that consumers still need, so it refuses new ones. */
export function withLimitsRetention(config: StreamConfig): StreamConfig {
  const real: RealSettings = { retention: 'interest', discard: config.discard };
  const metadata = { ...config.metadata, [realSettingsKey]: JSON.stringify(real) };
  return { ...config, retention: 'limits', discard: 'new', metadata };
}

/** Undoes that. Returns the same object if the stream has no temporary settings. */
export function withRealSettings(config: StreamConfig): StreamConfig {
  const { [realSettingsKey]: noted, ...metadata } = config.metadata;
  const real = readRealSettings(noted);
  return real === null ? config : { ...config, ...real, metadata };
}
