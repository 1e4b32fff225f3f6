import { describe, expect, it } from 'vitest';
import { aCluster, at, live, type TestCluster } from '#testing/builders.ts';
import { modelOf } from '#testing/replay.ts';
import { auditEntry } from '#domain/actions/audit/entry.ts';
import { serverName } from '#domain/base/ids.ts';
import { serverMs } from '#domain/base/time.ts';
import type { ConnectionFacts } from '#domain/replies/servers.ts';
import { defaultMaxAge, type PermitContext } from '#domain/actions/commands/action.ts';
import type { Command } from '#domain/actions/commands/command.ts';
import type { PreflightResult } from '#domain/actions/commands/preflight.ts';
import { changesPeers, planCommand, preflightOf, verdictOf } from './actions.ts';

const n2 = serverName('n2');
const close: Command = { kind: 'clientClose', server: n2, cid: 7 };
const nudge: Command = { kind: 'clientNudge', server: n2, cid: 7 };
const reload: Command = { kind: 'serverReload', server: n2 };
const three = aCluster().withServers('n1', 'n2', 'n3');
const started = (ms: number): ConnectionFacts => ({
  ...{
    cid: 7,
    name: 'shop',
    kind: 'Client',
    type: 'nats',
    language: 'go',
    version: '1.40',
    account: null,
    user: 'app',
    isUserWithheld: false,
    ip: null,
    port: null,
  },
  started: serverMs(ms),
  ...{ lastActive: null, stopped: null, reason: null, rtt: null, pendingBytes: 0 },
  ...{ inMessages: 0, outMessages: 0, inBytes: 0, outBytes: 0, subscriptions: 0 },
});
const found = (client: ConnectionFacts | null, own = false): PreflightResult => ({ kind: 'client', client, own });
const loaded = (ms: number, digest: string | null): PreflightResult => ({
  kind: 'serverConfig',
  loadedAt: serverMs(ms),
  digest,
});
const plan = (
  command: Command,
  preflight: PreflightResult,
  cluster: TestCluster = three,
  change: Partial<PermitContext> = {},
) =>
  planCommand(modelOf([live(), ...cluster.poll(0)], 200), command, {
    readOnly: false,
    now: at(200),
    maxAge: defaultMaxAge,
    apiPrefix: () => null,
    preflight,
    ...change,
  });
const model = modelOf([live(), ...three.poll(0)], 200);
const refused = (reason: string) => ({ kind: 'refused', reason });

describe('an action on a client connection', () => {
  it('targets that server process and names the client', () => {
    expect(preflightOf(model, close)).toEqual({ kind: 'client', server: 'n2-run1', cid: 7 });
    expect(plan(close, found(started(1)))).toMatchObject({
      permit: { kind: 'allowed' },
      effect: { kind: 'clientGoes', server: 'n2', client: { name: 'shop' } },
      request: { subject: ['$SYS', 'REQ', 'SERVER', 'n2-run1', 'KICK'], body: '{"cid":7}' },
    });
    expect(plan(nudge, found(started(1))).request?.subject).toContain('LDM');
    expect(changesPeers(close)).toBe(false);
  });

  it("is refused for the console's own connection, a closed one, or one that cannot be read", () => {
    expect(plan(close, found(started(1), true)).permit).toEqual(refused('ownConnection'));
    expect(plan(close, found(null)).permit).toEqual(refused('clientGone'));
    expect(plan(close, { kind: 'nothing' }).permit).toEqual(refused('clientUnread'));
  });

  it('is refused for read-only users, for a missing server, and below 2.10', () => {
    expect(plan(close, found(started(1)), three, { readOnly: true }).permit).toEqual(refused('readOnly'));
    const elsewhere: Command = { ...close, server: serverName('n9') };
    expect(plan(elsewhere, found(started(1)))).toMatchObject({ permit: refused('serverSilent'), request: null });
    const old = three.changeServer('n3', { version: '2.9.10' });
    expect(plan(close, found(started(1)), old).permit).toEqual(refused('versionTooOld'));
  });

  it('is done when the connection is gone, even if another reuses its id', () => {
    const begun = plan(close, found(started(1)));
    expect(verdictOf(model, begun, found(null))).toMatchObject({ kind: 'done', result: { kind: 'clientGone' } });
    expect(verdictOf(model, begun, found(started(2)))).toMatchObject({ kind: 'done' });
    expect(verdictOf(model, begun, found(started(1)))).toEqual({ kind: 'open', reason: 'timeout' });
    expect(verdictOf(model, begun, { kind: 'nothing' })).toEqual({ kind: 'open', reason: 'timeout' });
    const reported = plan(nudge, found(started(1)));
    expect(verdictOf(model, reported, found(started(1)))).toEqual({ kind: 'open', reason: 'stillConnected' });
  });
});

describe('a configuration reload', () => {
  it('is verified by load time, and by the configuration digest if there is one', () => {
    const begun = plan(reload, loaded(1, 'a'));
    expect(begun).toMatchObject({
      permit: { kind: 'allowed' },
      effect: { kind: 'configReloads', digest: 'a' },
      request: { subject: ['$SYS', 'REQ', 'SERVER', 'n2-run1', 'RELOAD'], body: '' },
    });
    const result = (preflight: PreflightResult, before = begun) => verdictOf(model, before, preflight);
    expect(result(loaded(1, 'a'))).toEqual({ kind: 'open', reason: 'timeout' });
    expect(result(loaded(2, 'a'))).toEqual({ kind: 'done', result: { kind: 'reloaded', changed: false } });
    expect(result(loaded(2, 'b'))).toEqual({ kind: 'done', result: { kind: 'reloaded', changed: true } });
    const old = plan(reload, loaded(1, null));
    expect(result(loaded(2, null), old)).toEqual({ kind: 'done', result: { kind: 'reloaded', changed: null } });
  });

  it('is refused while the loaded configuration is unknown', () => {
    expect(plan(reload, { kind: 'nothing' }).permit).toEqual(refused('configUnread'));
  });
});

it('the audit entry of a kick says who the client was', () => {
  const kick = plan(close, found({ ...started(1), ip: '10.0.0.7' }));
  expect(auditEntry('1', at(0), { user: null, account: null }, kick).client).toEqual(['shop', 'app', '10.0.0.7']);
});
