import { streamName } from '#domain/base/ids.ts';
import { parseVersion } from '#domain/base/version.ts';
import type { StreamContext } from '#domain/config/stream/context.ts';
import { streamConfig, type StreamConfig } from '#domain/config/stream/fields.ts';
import { isRefused, validateStream } from '#domain/config/stream/validate.ts';

/** Only the version is known, so a configuration is validated in isolation. */
export const emptyStreamContext: StreamContext = {
  version: parseVersion('2.15.1'),
  streams: [],
  limits: null,
  room: null,
  edited: null,
};

/** A context with these existing streams. */
export const withExistingStreams = (...streams: readonly Partial<StreamConfig>[]): Pick<StreamContext, 'streams'> => ({
  streams: streams.map((given) => ({ name: streamName(given.name ?? ''), config: streamConfig(given) })),
});

/** The errors that a server would return for a stream `S` on `s.>`, each as its rule and the fields concerned. */
export function errorsOf(given: Partial<StreamConfig>, context: Partial<StreamContext> = {}): readonly string[] {
  const config = streamConfig({ name: 'S', subjects: ['s.>'], ...given });
  return validateStream(config, { ...emptyStreamContext, ...context })
    .filter((problem) => isRefused([problem]))
    .map(({ rule, fields }) => [rule, ...fields].join(' '));
}
