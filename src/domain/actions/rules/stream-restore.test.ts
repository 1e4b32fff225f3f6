import { describe, expect, it } from 'vitest';
import { aCluster, at } from '#testing/builders.ts';
import { modelOf } from '#testing/replay.ts';
import { accountId, domainName, streamKey, streamName } from '#domain/base/ids.ts';
import type { ConfigComparison } from '#domain/config/schema/compare-config.ts';
import { defaultMaxAge, type PermitContext } from '#domain/actions/commands/action.ts';
import type { Command } from '#domain/actions/commands/command.ts';
import type { PreflightResult, StreamContent } from '#domain/actions/commands/preflight.ts';
import { changesPeers, planCommand, preflightOf, verdictOf } from './actions.ts';

const account = accountId('APP');
const domain = domainName('');
const model = modelOf(aCluster().withServers('n1', 'n2', 'n3').poll(0), 200);
const context: PermitContext = {
  readOnly: false,
  now: at(200),
  maxAge: defaultMaxAge,
  apiPrefix: (id) => [id, '$JS', 'API'],
};
const held: ConfigComparison = {
  ...{
    present: null,
    created: '',
    body: '{"name":"N"}',
    cli: 'nats stream add N',
    name: 'N',
    replicas: 3,
    replicasNow: 0,
  },
  ...{ changes: [], differing: [], problems: [], seals: false, moves: false, messages: 0, candidates: [] },
};
const content: StreamContent = {
  ...{
    created: 'then',
    messages: 10,
    firstSeq: 2,
    lastSeq: 12,
    deleted: 1,
    consumers: 1,
    matching: 10,
    firstMatching: null,
  },
  ...{ sealed: false, denyDelete: false, denyPurge: false },
};
const preflight = (change: Partial<ConfigComparison> = {}, found: StreamContent | null = null): PreflightResult => ({
  kind: 'streamAgainst',
  comparison: { ...held, ...change },
  content: found,
});
const there = { present: '{"name":"N"}', created: 'then' };
const command: Extract<Command, { kind: 'streamRestore' }> = {
  kind: 'streamRestore',
  account,
  domain,
  config: '{"name":"N"}',
  original: 'N',
  state: '{"messages":10}',
  holding: { messages: 10, bytes: 100, firstSeq: 2, lastSeq: 12, consumers: 1 },
};
const plan = (of: PreflightResult, change: Partial<PermitContext> = {}) =>
  planCommand(model, command, { ...context, preflight: of, ...change });

describe('restoring a stream', () => {
  it("checks for the name and sends the configuration with the backup's state", () => {
    expect(preflightOf(model, command)).toEqual({
      kind: 'streamAgainst',
      stream: streamKey(domain, account, streamName('N')),
      config: command.config,
    });
    expect(plan(preflight())).toMatchObject({
      permit: { kind: 'allowed' },
      basis: { leader: 'n1', asked: '' },
      effect: { kind: 'streamComes', replicas: 3 },
      request: {
        subject: ['APP', '$JS', 'API', 'STREAM', 'RESTORE', 'N'],
        body: '{"config":{"name":"N"},"state":{"messages":10}}',
      },
      cli: 'nats backup restore stream ./N-backup --replicas=3',
      olderCli: 'nats stream restore ./N-backup --replicas=3',
    });
    expect(JSON.parse(plan(preflight()).request?.body ?? '')).toEqual({
      config: { name: 'N' },
      state: { messages: 10 },
    });
    expect(changesPeers(command)).toBe(false);
  });

  it('has no nats CLI equivalent under a different name', () => {
    const other = { ...command, original: 'OTHER' };
    expect(planCommand(model, other, { ...context, preflight: preflight() }).cli).toBe('');
  });

  it('replaces nothing and is refused whenever creating a stream would be', () => {
    expect(plan(preflight(there, content)).permit).toEqual({ kind: 'refused', reason: 'nameInUse' });
    expect(plan(preflight({ problems: [{ rule: 'subjectsOverlapStream', field: 'subjects' }] })).permit).toEqual({
      kind: 'refused',
      reason: 'configInvalid',
    });
    expect(plan(preflight(), { readOnly: true }).permit).toEqual({ kind: 'refused', reason: 'readOnly' });
    expect(plan({ kind: 'nothing' })).toMatchObject({ permit: { reason: 'configUnread' }, request: null });
  });

  it('waits until a just-started server has checked for unassigned consumers', () => {
    const cluster = aCluster().withServers('n1', 'n2', 'n3');
    const asked = (young: string, version: string, ms: number) =>
      planCommand(modelOf(cluster.withServer(young, { version, started: 0 }).poll(ms), ms + 200), command, {
        ...context,
        now: at(ms + 200),
        preflight: preflight(),
      }).permit;
    for (const ms of [1_000, 20_000, 40_000])
      expect(asked('n3', '2.15.1', ms)).toEqual({ kind: 'refused', reason: 'serverYoung' });
    expect(asked('n3', '2.15.1', 46_000)).toEqual({ kind: 'allowed' });
    expect(asked('n3', 'dev', 1_000)).toEqual({ kind: 'refused', reason: 'serverYoung' });
    // Before 2.15 a restore creates its consumers last.
    expect(asked('n3', '2.14.9', 1_000)).toEqual({ kind: 'allowed' });
  });

  it('counts the messages that max_age removes, and is not done while the servers still hold them', () => {
    const aged = (first: number, last: number, settings = {}) => {
      const ago = (ms: number) => new Date(context.now - ms).toISOString();
      const state = JSON.stringify({ first_ts: ago(first), last_ts: ago(last) });
      const config = JSON.stringify({ name: 'N', max_age: 60e9, ...settings });
      return planCommand(model, { ...command, config, state }, { ...context, preflight: preflight() });
    };
    expect(aged(59_000, 0).removes).toBeUndefined();
    expect(aged(61_000, 59_000).removes).toEqual({ atLeast: 1, atMost: 9 });
    expect(aged(62_000, 61_000, { allow_msg_ttl: true }).removes).toEqual({ atLeast: 0, atMost: 10 });
    expect(aged(9000, 0, { max_age: 0, allow_msg_ttl: true }).removes).toEqual({ atLeast: 0, atMost: 10 });
    const all = aged(62_000, 61_000);
    expect(all.removes).toEqual({ atLeast: 10, atMost: 10 });
    expect(verdictOf(model, all, preflight(there, content)).kind).toBe('open');
    const withOneNew = { ...content, messages: 1, lastSeq: 13 };
    expect(verdictOf(model, all, preflight(there, withOneNew))).toMatchObject({ result: { messages: 1 } });
  });

  it('keeps a sealed stream sealed', () => {
    const sealed = preflight({ problems: [{ rule: 'sealedAtCreation', field: 'sealed' }] });
    expect(plan(sealed)).toMatchObject({ permit: { kind: 'allowed' }, effect: { problems: [] } });
  });

  it("is done when the stream exists as requested with the backup's full contents", () => {
    const before = plan(preflight());
    expect(verdictOf(model, before, preflight())).toEqual({ kind: 'open', reason: 'timeout' });
    expect(verdictOf(model, before, preflight(there))).toEqual({ kind: 'open', reason: 'timeout' });
    expect(verdictOf(model, before, preflight(there, { ...content, messages: 9 }))).toEqual({
      kind: 'open',
      reason: 'holdsLess',
    });
    expect(verdictOf(model, before, preflight(there, content))).toEqual({
      kind: 'done',
      result: { kind: 'restored', messages: 10 },
    });
    expect(verdictOf(model, before, preflight({ ...there, differing: ['max_age'] }, content))).toMatchObject({
      reason: 'fieldsDropped',
      fields: ['max_age'],
    });
  });
});
