import { isRecord } from '#lib/is-record.ts';
import type { ReportedStreamConfig } from '#domain/replies/jsz.ts';
import { replacedBy } from '#domain/cluster/model/previous-copy.ts';

type Config = { readonly other: Readonly<Record<string, unknown>> } | null;

/** A switch in the metadata, spelled as Go's `ParseBool` accepts. A consumer's own wins over its stream's. */
export function monitorSwitch(name: 'enabled' | 'pinned', own: Config, ofStream: Config): boolean | null {
  return switchIn(own, name) ?? switchIn(ofStream, name);
}

/** Nobody works with the previous copy of a converted stream, so nothing about its work is a problem. */
export function isMonitored(own: Config, ofStream: ReportedStreamConfig | null): boolean {
  return monitorSwitch('enabled', own, ofStream) !== false && (ofStream === null || replacedBy(ofStream) === null);
}

function switchIn(config: Config, name: string): boolean | null {
  const metadata = config?.other['metadata'];
  const value = isRecord(metadata) ? metadata[`io.nats.monitor.${name}`] : undefined;
  if (typeof value !== 'string') return null;
  return /^(1|t|true)$/i.test(value) ? true : /^(0|f|false)$/i.test(value) ? false : null;
}

/** From 2.11 on every configuration has metadata, and nearly none of it is for monitoring. */
export function hasMonitorMetadata(config: Config): boolean {
  const metadata = config?.other['metadata'];
  if (isRecord(metadata)) for (const key in metadata) if (key.startsWith('io.nats.monitor.')) return true;
  return false;
}
