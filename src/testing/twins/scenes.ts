/** What the twins are: one scene for each setting of the catalogue, and those that settings alone do not make. */
import { isAtLeast } from '#scripts/cluster/version.ts';
import { consumerConfig, consumerFields, type ConsumerConfig } from '#domain/config/consumer/fields.ts';
import { consumerSettings } from '#domain/config/consumer/wire.ts';
import { hour, second } from '#domain/config/schema/duration.ts';
import { streamConfig, streamFields, type StreamConfig, type StreamField } from '#domain/config/stream/fields.ts';
import { streamRequest } from '#domain/config/stream/wire.ts';
import { consumerSamples, moreConsumerSamples } from '#testing/asset-config/consumer-samples.ts';
import { source } from '#testing/asset-config/sources.ts';
import { streamSamples } from '#testing/asset-config/stream-samples.ts';

/** In its settings, `RT` and `HOME` stand for the twin's name. */
export interface Scene {
  readonly title: string;
  readonly kind: 'stream' | 'bucket' | 'objects';
  readonly settings: object;
  readonly consumers: Readonly<Record<string, object>>;
  /** The consumers that have an application. */
  readonly workers: readonly string[];
  readonly hasIds: boolean;
  /** On 2.15, a conversion must not be refused. */
  readonly mustConvert: boolean;
}

export const upstream = { name: 'RT_UP', subjects: ['RT.*'], duplicate_window: hour };
const mirrored = { subjects: [], mirror: source({ name: upstream.name }) };

/** With more than one message per subject, servers raise each TTL to that of the markers. */
const markers = { allowMsgTtl: true, subjectDeleteMarkerTtl: hour, maxMsgsPerSubject: 1 };

/** In place of the samples that no application could use. */
const usable: Partial<Record<StreamField, Partial<StreamConfig>>> = {
  subjects: { subjects: ['RT.a', 'RT.b', 'RT.c'] },
  placement: { placement: { cluster: 'C1', tags: ['not-n2'], preferred: '' } },
  mirror: mirrored,
  mirrorDirect: { ...mirrored, mirrorDirect: true },
  sources: { subjects: [], sources: [source({ name: upstream.name })] },
  sealed: { sealed: true },
  subjectDeleteMarkerTtl: markers,
};
const neverConverted: readonly StreamField[] = [
  ...(['mirror', 'mirrorDirect', 'sources', 'sealed', 'noAck'] as const),
  ...(['subjectDeleteMarkerTtl', 'allowMsgSchedules'] as const),
];

/** The description tells a scene's consumers from those that a library or Conclave creates. */
function consumer(name: string, set: Partial<ConsumerConfig>): [string, object] {
  const named = { name, durableName: set.durableName ?? name };
  const pushed = set.deliverSubject === undefined ? {} : { deliverSubject: `to.RT.${name}` };
  return [
    name,
    consumerSettings(consumerConfig({ description: 'Twin', ackPolicy: 'explicit', ...set, ...named, ...pushed })),
  ];
}

/** They suit a work queue too. */
const everyday = Object.fromEntries([
  consumer('slow', { filterSubject: 'RT.a', ackWait: 2 * second }),
  consumer('prompt', { filterSubject: 'RT.b' }),
  consumer('idle', { filterSubject: 'RT.c' }),
]);

function bucket(name: string, set: Partial<StreamConfig>): object {
  return streamRequest(streamConfig({ name, allowDirect: true, allowRollup: true, discard: 'new', ...set }));
}

export function scenesOn(line: string): readonly Scene[] {
  const has = (since: string) => isAtLeast(line, 2, Number(since.split('.')[1]));
  // Before 2.15 a conversion is by a mirror, which is refused for messages with IDs.
  const hasIds = isAtLeast(line, 2, 15);
  const stream = (title: string, set: Partial<StreamConfig>): Scene => ({
    title,
    kind: 'stream',
    settings: streamRequest(streamConfig({ name: 'RT', subjects: ['RT.*'], duplicateWindow: hour, ...set })),
    // What a limit per subject leaves to a consumer depends on its speed.
    ...('maxMsgsPerSubject' in set
      ? { consumers: {}, workers: [] }
      : { consumers: everyday, workers: ['slow', 'prompt'] }),
    hasIds,
    mustConvert: true,
  });
  const ofSettings = (Object.keys(streamFields) as StreamField[])
    .filter((field) => has(streamFields[field].since))
    .map((field) => ({
      ...stream(field, usable[field] ?? streamSamples[field].set),
      mustConvert: !neverConverted.includes(field),
    }));
  const samples = [
    ...Object.entries(consumerSamples).filter(([field]) => has(consumerFields[field as 'name'].since)),
    // Only a mirror or a source acknowledges by flow control.
    ...Object.entries(moreConsumerSamples).filter(
      ([, { since, set }]) => has(since) && set.ackPolicy !== 'flow_control',
    ),
  ];
  const consumers = Object.fromEntries(samples.map(([name, { set }]) => consumer(name.replaceAll(' ', '_'), set)));
  const workers = Object.keys(consumers).filter((name) => name !== 'pauseUntil');
  const own = { consumers: {}, workers: [], hasIds: false, mustConvert: true };
  const keys = { subjects: ['$KV.RT.>'], maxMsgsPerSubject: 5, denyDelete: true };
  const expiring = { ...keys, ...markers };
  return [
    ...ofSettings,
    stream('work queue', { retention: 'workqueue' }),
    { ...stream('messages with IDs', {}), hasIds: true },
    { ...stream('each kind of consumer', {}), consumers, workers },
    // A snapshot takes no consumer along while one of them is short-lived.
    { ...stream('those beside an ordered consumer', {}), consumers, workers: [...workers, 'ordered'] },
    { ...own, title: 'bucket', kind: 'bucket', settings: bucket('KV_RT', { ...keys, maxAge: hour }) },
    { ...own, title: 'keys with TTLs', kind: 'bucket', settings: bucket('KV_RT', expiring), mustConvert: false },
    { ...own, title: 'objects', kind: 'objects', settings: bucket('OBJ_RT', { subjects: ['$O.RT.C.>', '$O.RT.M.>'] }) },
  ];
}
