import type { Finding } from '#domain/cluster/diagnosis/finding.ts';
import type { workCodes } from '#domain/cluster/diagnosis/work/codes.ts';
import { consumerCli, pages, repair, screens, streamCli, subjectConsumers, subjectStreams } from './aids.ts';
import type { Guide, Guides } from './guide.ts';

const onItsPage: Guide = (finding) => [pages(finding)];
const thenOnItsPage: Guide = (finding) => [[], pages(finding)];
const replicated = (finding: Finding) =>
  subjectStreams(finding).flatMap((stream) => repair({ kind: 'streamScale', stream, replicas: 3 }));
const consumerGone: Guide = (finding) => [screens('activity'), pages(finding)];

export const workGuides: Guides<(typeof workCodes)[number]> = {
  streamNearlyFull: onItsPage,
  streamFullSoon: onItsPage,
  streamDropsSoon: thenOnItsPage,
  workQueueNoConsumer: consumerGone,
  interestNoConsumer: consumerGone,
  messagesUnreachable: onItsPage,
  messagesDiscarded: onItsPage,
  schedulesDiscarded: onItsPage,
  schedulesAtRisk: onItsPage,
  consumerNotDelivering: ({ values }) => ['isOverflow' in values ? [] : null, screens('clients')],
  consumerMissed: () => [screens('activity')],
  consumerAhead: thenOnItsPage,
  streamConsumerLimit: onItsPage,
  ephemeralLeak: () => [screens('activity')],
  upstreamMissing: (finding) =>
    'domain' in finding.values ? [pages(finding), null, null, null] : [null, screens('activity')],
  upstreamRecreated: ({ values }) => [
    [],
    screens('activity'),
    ...(values['kind'] === 'source' ? [null, []] : [[], null]),
  ],
  upstreamSkipped(finding) {
    const { limit } = finding.values;
    const isLimit = typeof limit === 'string' && limit !== 'retention';
    return [
      pages(finding),
      [],
      isLimit ? [] : null,
      limit === 'retention' ? [] : null,
      isLimit ? null : screens('activity'),
    ];
  },
  upstreamMayBeSkipped: onItsPage,
  upstreamDropsSoon: () => [screens('flows')],
  upstreamDoubled: onItsPage,
  upstreamRepeated: onItsPage,
  twoOrigins: (finding) => [subjectStreams(finding).map((stream) => ({ kind: 'comeBack', stream }))],
  runStopped: onItsPage,
  streamLagging: () => [screens('topology')],
  consumerUnbound: () => [screens('clients')],
  consumerNoPulls: () => [screens('clients')],
  consumerPaused: (finding) => [
    screens('activity'),
    subjectConsumers(finding).flatMap((consumer) => repair({ kind: 'consumerPause', consumer, until: null })),
  ],
  ackFloorStuck: (finding) => [subjectConsumers(finding).flatMap((one) => consumerCli('consumer info', one))],
  consumerBehind: onItsPage,
  consumerMaxDeliver: (finding) => [subjectConsumers(finding).map((consumer) => ({ kind: 'failures', consumer }))],
  streamNoLimit: thenOnItsPage,
  streamSingleReplica: (finding) => [[], replicated(finding)],
  replicasRemoved(finding) {
    const { event } = finding.values;
    return [
      typeof event === 'string' ? [{ kind: 'event', id: event }] : [],
      [],
      [...replicated(finding), ...pages(finding)],
    ];
  },
  streamManySubjects: (finding) => [subjectStreams(finding).flatMap((one) => streamCli('stream subjects', one))],
  streamManyConsumers: onItsPage,
  consumerSingleReplica: thenOnItsPage,
};
