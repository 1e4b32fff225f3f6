import { isRecord } from '../../../lib/is-record';
import { readRealSettings, realSettingsKey, type RealSettings } from '../../base/temporary-settings';
import type { StreamModel } from './cluster-model';

/** What a stream's settings were before Conclave changed them for a move. `null`: it has no temporary settings. */
export function realSettingsOf({ config }: StreamModel): RealSettings | null {
  const metadata = config?.other['metadata'];
  return isRecord(metadata) && realSettingsKey in metadata ? readRealSettings(metadata[realSettingsKey]) : null;
}
