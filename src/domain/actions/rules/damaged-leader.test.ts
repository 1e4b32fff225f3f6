import { describe, expect, it } from 'vitest';
import { aCluster, at } from '../../../testing/builders';
import { modelOf } from '../../../testing/replay';
import { accountId, domainName, serverName, streamKey, streamName } from '../../base/ids';
import type { DatedComparison } from '../../cluster/verification/comparison';
import type { ConfigComparison } from '../../config/schema/compare-config';
import { defaultMaxAge } from '../commands/action';
import type { Command } from '../commands/command';
import { planCommand } from './actions';

const stream = streamKey(domainName(''), accountId('APP'), streamName('S'));
const cluster = aCluster()
  .withServers('n1', 'n2', 'n3', 'n4', 'n5')
  .withStream('S', ['n1', 'n2', 'n3'], { config: true });
const model = modelOf(cluster.poll(0), 200);
const edited = '{"name":"S","num_replicas":1}';
const toOneReplica: ConfigComparison = {
  present: '{"name":"S"}',
  created: 'then',
  body: edited,
  cli: 'nats stream edit S',
  name: 'S',
  replicas: 1,
  replicasNow: 3,
  changes: [{ field: 'num_replicas', before: '3', after: '1', isFinal: false }],
  differing: ['num_replicas'],
  problems: [],
  seals: false,
  moves: true,

  candidates: [],
};

/** n1 leads. */
function permitOf(command: Command, ...damaged: string[]) {
  const comparison: DatedComparison = {
    at: at(0),
    created: null,
    servers: ['n1', 'n2', 'n3'].map(serverName),
    messages: 9,
    hasMajority: true,
    faults: damaged.map((name, seq) => ({ server: serverName(name), kind: 'missing', count: 1, ranges: [[seq, seq]] })),
  };
  return planCommand(model, command, {
    readOnly: false,
    now: at(200),
    maxAge: defaultMaxAge,
    apiPrefix: () => ['$JS', 'API'],
    preflight:
      command.kind === 'streamUpdate'
        ? { kind: 'streamAgainst', comparison: toOneReplica }
        : { kind: 'streamConfig', replicas: 3, rest: '{"name":"S"}' },
    comparisons: new Map([[stream, comparison]]),
  }).permit;
}

describe.each<[string, Command]>([
  ['scaling down', { kind: 'streamScale', stream, replicas: 1 }],
  ['scaling up', { kind: 'streamScale', stream, replicas: 5 }],
  ['editing the number of replicas', { kind: 'streamUpdate', stream, config: edited }],
  ['moving a replica', { kind: 'streamMove', stream, from: serverName('n2') }],
  ['evacuating a peer', { kind: 'serverEvacuate', domain: domainName(''), server: serverName('n2') }],
])('%s', (_, command) => {
  it('is refused while a damaged replica leads an intact one', () => {
    expect(permitOf(command, 'n1')).toEqual({ kind: 'refused', reason: 'leaderDamaged' });
  });

  it('is allowed under an intact leader, and if no replica is intact', () => {
    expect(permitOf(command, 'n2')).toEqual({ kind: 'allowed' });
    expect(permitOf(command, 'n1', 'n2', 'n3')).toEqual({ kind: 'allowed' });
  });
});

it('lets a damaged leader step down', () => {
  expect(permitOf({ kind: 'streamStepDown', stream, preferred: null }, 'n1')).toEqual({ kind: 'allowed' });
});
