import { isRecord } from '#lib/is-record.ts';
import { readRealSettings, realSettingsKey, type RealSettings } from '#domain/base/temporary-settings.ts';
import type { StreamModel } from './cluster-model.ts';

/** What a stream's settings were before Conclave changed them for a move. `null`: it has no temporary settings. */
export function realSettingsOf({ config }: StreamModel): RealSettings | null {
  const metadata = config?.other['metadata'];
  return isRecord(metadata) && realSettingsKey in metadata ? readRealSettings(metadata[realSettingsKey]) : null;
}
