import type { ClusterRow } from '#contract/features/cluster.ts';
import { domainName, serverName } from '#domain/base/ids.ts';
import { localMs } from '#domain/base/time.ts';
import type { MetaGroup, ServerModel } from '#domain/cluster/model/cluster-model.ts';
import type { Summary } from '#domain/cluster/model/summary.ts';
import type { EngineStatus } from '#engine/protocol.ts';

/** The least that makes the overview render all its parts. It is never shown. */

const name = serverName('sample');
const domain = domainName('');

export const sampleServer: ServerModel = {
  name,
  id: null,
  version: null,
  cluster: null,
  domain,
  tags: [],
  presence: { kind: 'answering' },
  mark: 'ok',
  lastSeen: null,
  responseTime: null,
  jetstream: true,
  load: null,
  loadAt: null,
  messageRate: null,
  started: null,
  upSince: null,
  totals: null,
  totalsAt: null,
  isDisabled: false,
  outOfStorage: null,
  apiLimit: null,
  health: null,
  metaRole: 'leader',
  leads: 1,
  replicaCount: 1,
  singleReplicaCount: 1,
};

const meta: MetaGroup = {
  domain,
  leadership: { kind: 'led', by: name, since: null },
  quorum: { have: 1, need: 1, of: 1 },
  mark: 'ok',
  peers: [],
  pendingRequests: null,
  snapshot: null,
  rescue: false,
  asOf: null,
};

const summary: Summary = {
  mark: 'ok',
  unresponsive: [],
  leaving: [],
  unnamedPeers: [],
  unknownServers: [],
  servers: 1,
  connections: 1,
  alone: [],
  streams: 1,
  buckets: { keyValue: 0, objects: 0 },
  surviveOne: 0,
  replicated: 0,
  uncertain: 0,
  single: [{ server: name, streams: 1 }],
  unreachable: 0,
  stranded: 0,
  unknown: 0,
  noQuorum: 0,
  electing: 0,
  leaderless: 0,
  underReplicated: 0,
  consumers: 0,
  nextLoss: [],
  metaNextLoss: [],
  resilience: { responding: 1, survives: 0, metas: [], single: 1, zones: [], metasNotKnown: 0 },
  reading: null,
  readingConsumers: null,
  unseenAccounts: [],
};

export const sampleCluster: ClusterRow = {
  key: name,
  store: null,
  name,
  now: localMs(0),
  link: 'live',
  metas: [meta],
  accounts: [],
  rounds: [],
  periods: { streams: 5000, consumers: 15_000 },
  problems: { count: 0, worst: null, setAside: 0, unlisted: 0 },
  summary,
};

export const sampleStatus: EngineStatus = {
  link: 'live',
  connectedTo: name,
  identity: null,
  problem: null,
  nextAttemptIn: null,
  traffic: { requests: 0, bytesIn: 0, undecodable: 0 },
};
