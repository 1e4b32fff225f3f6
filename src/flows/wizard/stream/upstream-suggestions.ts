import type { StreamContext } from '#domain/config/stream/context.ts';
import type { StreamConfig } from '#domain/config/stream/fields.ts';

/**
 * Returns the account's streams that can be the upstream of the mirror or source at `path`. Empty for an external
 * upstream, since other accounts and domains are unknown here.
 */
export function upstreamSuggestions(
  path: string,
  { name: own, mirror, sources }: Pick<StreamConfig, 'name' | 'mirror' | 'sources'>,
  { streams }: Pick<StreamContext, 'streams'>,
): readonly string[] {
  const [, index] = /^sources\.(\d+)\.name$/.exec(path) ?? [];
  const source = path === 'mirror.name' ? mirror : index === undefined ? undefined : sources[Number(index)];
  if (source === undefined || source === null || source.external !== null) return [];
  return streams
    .map(({ name }): string => name)
    .filter((name) => name !== own)
    .sort((a, b) => (a < b ? -1 : 1));
}
