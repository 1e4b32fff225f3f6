import { isRecord } from '#lib/is-record.ts';
import type { ReportedStreamConfig } from '#domain/replies/jsz.ts';
import { isServerMetadata } from '#domain/config/schema/server-metadata.ts';
import { plain, type Json } from '#domain/config/schema/write.ts';
import { streamFields } from './fields.ts';

/** A setting that has no property of its own in a reported configuration. */
export interface OtherSetting {
  /** As the servers name it: `allow_direct`, `metadata.team`, `sources[0]`. */
  readonly name: string;
  readonly value: Json;
  /** The value is in nanoseconds. */
  readonly isDuration: boolean;
  /** False for a field that Conclave does not know, because it does not know its default either. */
  readonly isDefault: boolean;
}

const known = new Map<string, (typeof streamFields)[keyof typeof streamFields]>(
  Object.values(streamFields).map((field) => [field.wire, field]),
);

/** Members of the nested fields that do have a property. */
const decoded = new Set([
  ...['placement.cluster', 'placement.tags', 'mirror.name'],
  ...['consumer_limits.max_ack_pending', 'consumer_limits.inactive_threshold'],
]);

/** The rest of a configuration, in the server's order. Objects and lists are split into their members. */
export function otherSettings({ other }: Pick<ReportedStreamConfig, 'other'>): readonly OtherSetting[] {
  return Object.entries(other)
    .flatMap(([name, value]) => settingsOf(name, value))
    .filter(({ name }) => !decoded.has(name));
}

function settingsOf(name: string, value: unknown): readonly OtherSetting[] {
  const member = (path: string, item: unknown, isDefault = false): OtherSetting => ({
    name: path,
    value: plain(item),
    isDuration: false,
    isDefault,
  });
  const field = known.get(name);
  if (field === undefined) return [member(name, value)];
  if (Array.isArray(value)) {
    return value.flatMap((item: unknown, at) => (isNameOnly(item) ? [] : member(`${name}[${String(at)}]`, item)));
  }
  if (isRecord(value)) {
    return Object.entries(value).map(([key, item]) =>
      member(`${name}.${key}`, item, name === 'metadata' && isServerMetadata(key)),
    );
  }
  const usual: unknown = 'serverDefault' in field ? field.serverDefault : field.default;
  return [{ ...member(name, value, value === null || value === usual), isDuration: field.kind === 'duration' }];
}

/** The names of the sources have a property. */
function isNameOnly(source: unknown): boolean {
  return isRecord(source) && Object.keys(source).join() === 'name';
}
