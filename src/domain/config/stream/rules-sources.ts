import { compare } from '#domain/base/count.ts';
import {
  isAssetName,
  isLiteral,
  isPublishSubject,
  isSubject,
  isSubset,
  subjectsOverlap,
} from '#domain/base/subjects.ts';
import { isKnownToHave, isKnownToLack } from '#domain/base/version.ts';
import { mappingFault } from '#domain/config/schema/transform.ts';
import { streamFinder, type StreamContext } from './context.ts';
import type { StreamConfig } from './fields.ts';
import type { StreamProblemCollector } from './problem-collector.ts';
import { checkRange, uint64 } from './rules-basic.ts';
import { faultParameters } from './rules-subjects.ts';
import type { StreamSourceConfig } from './source-fields.ts';

type SourcePath = 'mirror' | `sources.${number}`;

/**
 * Checks mirrors and sources.
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/stream.go#L1867
 */
export function checkSources(config: StreamConfig, context: StreamContext, problems: StreamProblemCollector): void {
  const { mirror, sources } = config;
  const isNew = context.edited === null;
  problems.when(isNew && config.mirrorDirect && mirror === null, 'mirrorDirectNeedsMirror', ['mirrorDirect', 'mirror']);
  if (mirror !== null) {
    checkMirrorAlone(config, problems);
    checkSource(mirror, 'mirror', config, context, problems);
  }
  for (const [index, source] of sources.entries()) {
    checkSource(source, `sources.${index}`, config, context, problems);
    checkDuplicate(source, sources.slice(0, index), `sources.${index}`, problems);
  }
  checkExternals(config, context, problems);
  checkCycle(config, context, problems);
}

/**
 * A mirror only replicates its upstream, and can have no input of its own.
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/stream.go#L1868
 */
function checkMirrorAlone(config: StreamConfig, problems: StreamProblemCollector): void {
  problems.when(config.firstSeq > 0, 'mirrorWithFirstSeq', ['firstSeq', 'mirror']);
  problems.when(config.subjects.length > 0, 'mirrorWithSubjects', ['subjects', 'mirror']);
  problems.when(config.sources.length > 0, 'mirrorWithSources', ['sources', 'mirror']);
  problems.when(config.allowMsgCounter, 'mirrorWithCounter', ['allowMsgCounter', 'mirror']);
  problems.when(config.allowAtomicPublish, 'mirrorWithAtomic', ['allowAtomicPublish', 'mirror']);
  problems.when(config.allowBatchPublish, 'mirrorWithBatch', ['allowBatchPublish', 'mirror']);
  problems.when(config.allowMsgSchedules, 'mirrorWithSchedules', ['allowMsgSchedules', 'mirror']);
}

function checkSource(
  source: StreamSourceConfig,
  path: SourcePath,
  config: StreamConfig,
  context: StreamContext,
  problems: StreamProblemCollector,
): void {
  const isMirror = path === 'mirror';
  // The server skips the name check for an external mirror, but never for a source.
  // https://github.com/nats-io/nats-server/blob/v2.14.5/server/stream.go#L1931
  const named = isAssetName(source.name);
  const checked = !isMirror || source.external === null;
  if (!named && checked) problems.add(isMirror ? 'mirrorNameInvalid' : 'sourceNameInvalid', `${path}.name`);
  problems.when(!named && !checked, 'originNameDoubtful', `${path}.name`);
  const { filterSubject: filter, subjectTransforms: transforms } = source;
  if (filter !== '' && transforms.length > 0)
    problems.add(isMirror ? 'mirrorTwoFilters' : 'sourceTwoFilters', [
      `${path}.filterSubject`,
      `${path}.subjectTransforms`,
    ]);
  if (filter !== '' && !isSubject(filter)) {
    // Newer meta leaders reject a source's filter themselves, with a code of their own.
    const code = !isMirror && !isKnownToHave(context.version, 'sourceFilterUnchecked') ? 10145 : undefined;
    problems.add('filterInvalid', `${path}.filterSubject`, { subject: filter }, code);
  }
  checkRange(source.optStartSeq, uint64, `${path}.optStartSeq`, problems);
  const twice = source.optStartSeq !== 0 && source.optStartTime !== null;
  problems.when(twice, 'startGivenTwice', [`${path}.optStartTime`, `${path}.optStartSeq`]);
  checkTransforms(source, path, context, problems);
  checkConsumer(source, path, problems);
  if (source.external === null && named) checkUpstream(source, path, config, context, problems);
}

function checkTransforms(
  { subjectTransforms: all, external }: StreamSourceConfig,
  path: SourcePath,
  { version }: StreamContext,
  problems: StreamProblemCollector,
): void {
  const isMirror = path === 'mirror';
  const needsSource = isKnownToLack(version, 'emptyTransformSource') && (isMirror || external === null);
  for (const [index, { source, destination }] of all.entries()) {
    const at = `${path}.subjectTransforms.${index}` as const;
    if (source !== '' && !isSubject(source))
      problems.add(isMirror ? 'mirrorTransformSource' : 'sourceTransformSource', `${at}.source`, { source });
    problems.when(source === '' && needsSource, 'transformNeedsSource', `${at}.source`);
    const fault = mappingFault(source, destination, version);
    if (fault)
      problems.add(
        isMirror ? 'mirrorTransformDestination' : 'sourceTransformDestination',
        `${at}.destination`,
        faultParameters(fault),
      );
    const before = all.slice(0, index).map((one) => one.source);
    const collides = isMirror ? subjectsOverlap : (a: string, b: string) => isSubset(a, b) || isSubset(b, a);
    if (before.some((other) => collides(other, source)))
      problems.add(isMirror ? 'mirrorTransformsOverlap' : 'sourceTransformsOverlap', `${at}.source`, { source });
  }
}

/**
 * A pre-created consumer already defines the start position and the filter.
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/stream.go#L1891
 */
function checkConsumer(source: StreamSourceConfig, path: SourcePath, problems: StreamProblemCollector): void {
  const { consumer } = source;
  if (consumer === null) return;
  const rule = path === 'mirror' ? 'mirrorConsumerInvalid' : 'sourceConsumerInvalid';
  problems.when(!isAssetName(consumer.name), rule, `${path}.consumer.name`);
  const { deliverSubject } = consumer;
  problems.when(!isLiteral(deliverSubject) || !isSubject(deliverSubject), rule, `${path}.consumer.deliverSubject`);
  problems.when(source.optStartSeq !== 0, rule, [`${path}.optStartSeq`, `${path}.consumer`]);
  problems.when(source.optStartTime !== null, rule, [`${path}.optStartTime`, `${path}.consumer`]);
  problems.when(source.filterSubject !== '', rule, [`${path}.filterSubject`, `${path}.consumer`]);
}

function checkUpstream(
  { name }: StreamSourceConfig,
  path: SourcePath,
  { maxMsgSize: own }: StreamConfig,
  context: StreamContext,
  problems: StreamProblemCollector,
): void {
  const upstream = streamFinder(context)(name);
  if (upstream === null) {
    problems.add('originMissing', `${path}.name`, { stream: name });
    return;
  }
  const theirs = upstream.maxMsgSize;
  if (own === 'unlimited' || own <= 0 || theirs === 'unlimited' || compare(own, theirs) >= 0) return;
  const rule = path === 'mirror' ? 'mirrorMessageSize' : 'sourceMessageSize';
  problems.add(rule, ['maxMsgSize', `${path}.name`], { stream: name, least: theirs });
}

/**
 * Two sources for the same stream need different filters or transforms.
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/stream.go#L1994
 */
function checkDuplicate(
  source: StreamSourceConfig,
  before: readonly StreamSourceConfig[],
  path: `sources.${number}`,
  problems: StreamProblemCollector,
): void {
  problems.when(before.map(sourceIdentity).includes(sourceIdentity(source)), 'sourceTwice', path, {
    stream: source.name,
  });
  const { consumer } = source;
  if (consumer === null) return;
  const place = (one: StreamSourceConfig) =>
    JSON.stringify([one.name, one.external?.api ?? null, one.consumer?.name ?? null]);
  problems.when(before.map(place).includes(place(source)), 'sourceConsumerTwice', `${path}.consumer.name`);
}

/**
 * Like `composeIName`: an empty subject means all subjects.
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/stream.go#L1084
 */
function sourceIdentity({ name, external, consumer, filterSubject, subjectTransforms }: StreamSourceConfig): string {
  const all = (subject: string) => (subject === '' ? '>' : subject);
  const mapped =
    subjectTransforms.length === 0
      ? [[all(filterSubject)], ['>']]
      : [
          subjectTransforms.map(({ source }) => all(source)),
          subjectTransforms.map(({ destination }) => all(destination)),
        ];
  return JSON.stringify([name, external?.api ?? null, consumer?.name ?? null, mapped]);
}

/**
 * Checks the prefixes for another account or domain.
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/stream.go#L2071
 */
function checkExternals(config: StreamConfig, context: StreamContext, problems: StreamProblemCollector): void {
  const all = [
    ...(config.mirror === null ? [] : [{ source: config.mirror, path: 'mirror' as const }]),
    ...config.sources.map((source, index) => ({ source, path: `sources.${index}` as const })),
  ];
  const local = all.flatMap(({ source }) =>
    source.external === null ? (streamFinder(context)(source.name)?.subjects ?? []) : [],
  );
  for (const { source, path } of all) {
    const { api = '', deliver = '' } = source.external ?? {};
    if (deliver !== '' && !isPublishSubject(deliver))
      problems.add('externalDeliverInvalid', `${path}.external.deliver`, { prefix: deliver });
    else {
      const taken = local.find((subject) => deliver !== '' && subjectsOverlap(subject, `${deliver}.${subject}`));
      if (taken !== undefined)
        problems.add('externalDeliverOverlaps', `${path}.external.deliver`, { prefix: deliver, subject: taken });
    }
    if (api === '') continue;
    if (!isPublishSubject(api)) problems.add('externalApiInvalid', `${path}.external.api`, { prefix: api });
    else problems.when(subjectsOverlap(api, '$JS.API'), 'externalApiOverlaps', `${path}.external.api`, { prefix: api });
  }
}

/**
 * A stream must not mirror or source itself, even indirectly.
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/stream.go#L2086
 */
function checkCycle(config: StreamConfig, context: StreamContext, problems: StreamProblemCollector): void {
  const known = streamFinder(context);
  const visited = new Set<string>();
  const waiting: { readonly config: StreamConfig; readonly from: SourcePath | null }[] = [{ config, from: null }];
  for (let next = waiting.shift(); next !== undefined; next = waiting.shift()) {
    const { config: current, from } = next;
    visited.add(current.name);
    for (const { source, path, seen } of upstreamsOf(current, from)) {
      const upstream = known(source.name);
      if (visited.has(source.name)) {
        if (seen(current.subjects)) {
          problems.add('copiesInCircle', `${path}.name`, { stream: source.name });
          return;
        }
      } else if (upstream !== null) waiting.push({ config: upstream, from: path });
    }
  }
}

/** The upstreams in this account, in the server's order; `path` is the field that starts the chain. */
function upstreamsOf({ mirror, sources }: StreamConfig, from: SourcePath | null) {
  const found: { source: StreamSourceConfig; path: SourcePath; seen: (subjects: readonly string[]) => boolean }[] = [];
  for (const [index, source] of sources.entries()) {
    const { filterSubject: filter } = source;
    const seen = (subjects: readonly string[]) => filter === '' || subjects.some((one) => subjectsOverlap(one, filter));
    if (source.external === null) found.push({ source, path: from ?? `sources.${index}`, seen });
  }
  if (mirror?.external === null) found.push({ source: mirror, path: from ?? 'mirror', seen: () => true });
  return found;
}
