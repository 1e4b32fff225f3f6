import { describe, expect, it } from 'vitest';
import { aCluster, at } from '#testing/builders.ts';
import { modelOf } from '#testing/replay.ts';
import { accountId, consumerKey, consumerName, domainName, streamKey, streamName } from '#domain/base/ids.ts';
import type { ConfigComparison } from '#domain/config/schema/compare-config.ts';
import { defaultMaxAge, type PermitContext } from '#domain/actions/commands/action.ts';
import type { AssetCommand } from '#domain/actions/commands/asset-commands.ts';
import { nameInConfig } from '#domain/actions/commands/config-name.ts';
import type { PreflightResult } from '#domain/actions/commands/preflight.ts';
import { changesPeers, planCommand, preflightOf, verdictOf } from './actions.ts';

const account = accountId('APP');
const domain = domainName('');
const stream = streamKey(domain, account, streamName('S'));
const three = aCluster().withServers('n1', 'n2', 'n3').withStream('S', ['n1', 'n2', 'n3'], { config: true });
const model = modelOf(three.poll(0), 200);
const context: PermitContext = {
  readOnly: false,
  now: at(200),
  maxAge: defaultMaxAge,
  apiPrefix: (id) => [id, '$JS', 'API'],
};
const held: ConfigComparison = {
  present: '{"name":"S"}',
  created: 'then',
  body: '{"name":"S","max_msgs":5}',
  cli: 'nats stream edit S',
  name: 'S',
  replicas: 3,
  replicasNow: 3,
  changes: [{ field: 'max_msgs', before: null, after: '5', isFinal: false }],
  differing: ['max_msgs'],
  problems: [],
  seals: false,
  moves: false,
  candidates: [],
};
const streamHeld = (change: Partial<ConfigComparison> = {}): PreflightResult => ({
  kind: 'streamAgainst',
  comparison: { ...held, ...change },
});
const consumerHeld = (change: Partial<ConfigComparison> = {}): PreflightResult => ({
  kind: 'consumerAgainst',
  comparison: { ...held, ...change },
  facts: null,
});
const plan = (command: AssetCommand, preflight: PreflightResult) =>
  planCommand(model, command, { ...context, preflight });
const refused = (reason: string) => ({ kind: 'refused', reason });

const create = { kind: 'streamCreate', account, domain, config: '{"name":"N"}' } as const;
const update = { kind: 'streamUpdate', stream, config: '{"name":"S","max_msgs":5}' } as const;
const consumer = consumerKey(stream, consumerName('C'));
const consumerCreate = { kind: 'consumerCreate', stream, config: '{"durable_name":"C"}' } as const;
const consumerUpdate = { kind: 'consumerUpdate', consumer, config: '{"durable_name":"C"}' } as const;

describe('creating a stream', () => {
  const free = streamHeld({ present: null, created: '', name: 'N', changes: [], differing: [] });

  it('checks for the name, and depends on the meta leader and the name being free', () => {
    expect(preflightOf(model, create)).toMatchObject({
      kind: 'streamAgainst',
      stream: streamKey(domain, account, streamName('N')),
    });
    expect(plan(create, free)).toMatchObject({
      permit: { kind: 'allowed' },
      basis: { leader: 'n1', members: [], asked: '' },
      effect: { kind: 'streamComes', replicas: 3 },
      request: { subject: ['APP', '$JS', 'API', 'STREAM', 'CREATE', 'N'], body: held.body },
    });
  });

  it('is refused for a name in use, an invalid configuration, or one that could not be checked', () => {
    expect(plan(create, streamHeld()).permit).toEqual(refused('nameInUse'));
    const problems = [{ rule: 'subjectsOverlapStream', field: 'subjects.0' }];
    expect(plan(create, streamHeld({ present: null, problems }))).toMatchObject({
      permit: refused('configInvalid'),
      effect: { problems },
    });
    expect(plan(create, streamHeld({ present: null, body: null }))).toMatchObject({
      permit: refused('configInvalid'),
      request: null,
    });
    expect(plan(create, { kind: 'nothing' }).permit).toEqual(refused('configUnread'));
  });

  it('is done when reported as requested, and immediately lists fields that the server dropped', () => {
    const before = plan(create, free);
    expect(verdictOf(model, before, free)).toEqual({ kind: 'open', reason: 'timeout' });
    expect(verdictOf(model, before, streamHeld({ differing: [] }))).toEqual({
      kind: 'done',
      result: { kind: 'configured' },
    });
    expect(verdictOf(model, before, streamHeld())).toEqual({
      kind: 'open',
      reason: 'fieldsDropped',
      isSettled: true,
      fields: ['max_msgs'],
    });
  });
});

describe('updating a stream', () => {
  it('depends on the previous configuration', () => {
    expect(plan(update, streamHeld())).toMatchObject({
      permit: { kind: 'allowed' },
      basis: { leader: 'n1', asked: 'then\n{"name":"S"}' },
      effect: { kind: 'streamChanges', seals: false, moves: false },
      request: { subject: ['APP', '$JS', 'API', 'STREAM', 'UPDATE', 'S'] },
    });
  });

  it('is refused when nothing would change or the change is invalid', () => {
    expect(plan(update, streamHeld({ changes: [] })).permit).toEqual(refused('unchanged'));
    expect(plan(update, streamHeld({ problems: [{ rule: 'x', field: 'y' }] })).permit).toEqual(
      refused('configInvalid'),
    );
    expect(plan(update, streamHeld({ present: null })).permit).toEqual(refused('notReported'));
    expect(plan(update, { kind: 'nothing' }).permit).toEqual(refused('configUnread'));
  });

  it('is refused when the base configuration has changed in the meantime', () => {
    const madeOf = (present: string) => ({ ...update, present });
    expect(plan(madeOf('{"name":"S"}'), streamHeld()).permit).toEqual({ kind: 'allowed' });
    expect(plan(madeOf('{"name":"S","max_age":1}'), streamHeld()).permit).toEqual(refused('changedMeanwhile'));
  });

  it('is a membership change when it affects replicas, with the same checks and verification', () => {
    const more = { moves: true, replicas: 5 };
    const wider = plan(update, streamHeld(more));
    expect(wider.permit).toEqual(refused('tooFewServers'));
    expect(changesPeers(update, wider.effect)).toBe(true);
    expect(changesPeers(update, plan(update, streamHeld()).effect)).toBe(false);
    expect(changesPeers(update)).toBe(false);
    const fewer = plan(update, streamHeld({ moves: true, replicas: 1 }));
    expect(fewer.permit).toEqual({ kind: 'allowed' });
    const asAsked = streamHeld({ moves: true, replicas: 1, present: '{"other":1}', differing: [] });
    expect(verdictOf(model, fewer, asAsked)).toEqual({ kind: 'open', reason: 'running' });
    const shrunk = modelOf(three.changeStream('S', { on: ['n1'], replicas: 1 }).poll(0), 200);
    expect(verdictOf(shrunk, fewer, asAsked)).toMatchObject({ kind: 'done' });
  });
});

describe('changing the placement of an R1 stream', () => {
  it('is a move, and is refused while a server could lose the stream afterwards', () => {
    const changes = [{ field: 'placement', before: null, after: '{"tags":["ssd"]}', isFinal: false }];
    const held = streamHeld({ moves: true, replicas: 1, replicasNow: 1, changes });
    const permitOf = (version: string) => {
      const single = three.changeServer('n2', { version }).withStream('S', ['n1'], { config: true });
      return planCommand(modelOf(single.poll(0), 200), update, { ...context, preflight: held }).permit;
    };
    expect(permitOf('2.10.8')).toEqual(refused('onlyCopyAtRisk'));
    expect(permitOf('2.10.9')).toEqual(refused('backupNeedsConnection'));
  });
});

describe('creating or updating a consumer', () => {
  it('uses its name in the request and is refused without one', () => {
    expect(preflightOf(model, consumerCreate)).toMatchObject({ kind: 'consumerAgainst', consumer });
    expect(plan(consumerCreate, consumerHeld({ present: null, name: 'C' }))).toMatchObject({
      permit: { kind: 'allowed' },
      request: { subject: ['APP', '$JS', 'API', 'CONSUMER', 'CREATE', 'S', 'C'] },
    });
    expect(plan(consumerCreate, consumerHeld({ present: null, name: '' })).permit).toEqual(refused('nameMissing'));
    const forwarding = consumerHeld({ present: null, body: '{"deliver_subject":"$JS.a"}' });
    expect(plan(consumerCreate, forwarding).permit).toEqual(refused('forwardsToServers'));
    expect(plan(consumerCreate, consumerHeld()).permit).toEqual(refused('nameInUse'));
  });

  it('updates only an existing consumer with a different configuration', () => {
    expect(plan(consumerUpdate, consumerHeld())).toMatchObject({
      permit: { kind: 'allowed' },
      basis: { asked: 'then\n{"name":"S"}' },
    });
    expect(plan(consumerUpdate, consumerHeld({ changes: [] })).permit).toEqual(refused('unchanged'));
    expect(plan(consumerUpdate, consumerHeld({ present: null })).permit).toEqual(refused('consumerGone'));
    expect(plan({ ...consumerUpdate, present: '{}' }, consumerHeld()).permit).toEqual(refused('changedMeanwhile'));
  });
});

describe('the name in a configuration', () => {
  it.each([
    ['{"name":"A"}', 'A'],
    ['{"durable_name":"B"}', 'B'],
    ['{"name":"","durable_name":"B"}', 'B'],
    ['{"name":7}', ''],
    ['[]', ''],
    ['{', ''],
  ])('of %s is %j', (config, name) => {
    expect(nameInConfig(config, 'name', 'durable_name')).toBe(name);
  });
});
