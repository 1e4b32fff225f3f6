import { defaults } from '../../domain/config/schema/config';
import { sourceFields, type Source } from '../../domain/config/stream/source-fields';

/** A mirror or source with all but the given fields at their defaults. */
export function source(given: Partial<Source> & Pick<Source, 'name'>): Source {
  return { ...defaults(sourceFields), ...given };
}
