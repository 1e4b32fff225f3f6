import { defaults } from '#domain/config/schema/config.ts';
import { sourceFields, type StreamSourceConfig } from '#domain/config/stream/source-fields.ts';

/** A mirror or source with all but the given fields at their defaults. */
export function source(given: Partial<StreamSourceConfig> & Pick<StreamSourceConfig, 'name'>): StreamSourceConfig {
  return { ...defaults(sourceFields), ...given };
}
