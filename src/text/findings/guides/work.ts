import type { workCodes } from '../../../domain/cluster/diagnosis/work/codes';
import { consumerCli, pages, repair, screens, streamCli, subjectConsumers, subjectStreams } from './aids';
import type { Guide, Guides } from './guide';

const onItsPage: Guide = (finding) => [pages(finding)];
const thenOnItsPage: Guide = (finding) => [[], pages(finding)];
const consumerGone: Guide = (finding) => [screens('activity'), pages(finding)];

export const workGuides: Guides<(typeof workCodes)[number]> = {
  streamNearlyFull: onItsPage,
  streamFullSoon: onItsPage,
  streamDropsSoon: thenOnItsPage,
  workQueueNoConsumer: consumerGone,
  interestNoConsumer: consumerGone,
  messagesUnreachable: onItsPage,
  messagesDiscarded: onItsPage,
  consumerNotDelivering: () => [screens('clients')],
  consumerMissed: () => [screens('activity')],
  consumerAhead: thenOnItsPage,
  streamConsumerLimit: onItsPage,
  ephemeralLeak: () => [screens('activity')],
  upstreamMissing: () => [screens('activity')],
  streamLagging: () => [screens('topology')],
  consumerUnbound: () => [screens('clients')],
  consumerNoPulls: () => [screens('clients')],
  consumerPaused: (finding) => [
    screens('activity'),
    subjectConsumers(finding).flatMap((consumer) => repair({ kind: 'consumerPause', consumer, until: null })),
  ],
  ackFloorStuck: (finding) => [subjectConsumers(finding).flatMap((one) => consumerCli('consumer info', one))],
  consumerBehind: onItsPage,
  consumerMaxDeliver: onItsPage,
  streamNoLimit: thenOnItsPage,
  streamSingleReplica: (finding) => [
    [],
    subjectStreams(finding).flatMap((stream) => repair({ kind: 'streamScale', stream, replicas: 3 })),
  ],
  streamManySubjects: (finding) => [subjectStreams(finding).flatMap((one) => streamCli('stream subjects', one))],
  streamManyConsumers: onItsPage,
  consumerSingleReplica: thenOnItsPage,
};
