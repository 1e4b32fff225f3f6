import { describe, expect, it } from 'vitest';
import { aCluster, at, live, type TestCluster } from '#testing/builders.ts';
import { modelOf } from '#testing/replay.ts';
import { domainName, serverName } from '#domain/base/ids.ts';
import type { Observation } from '#domain/replies/observation.ts';
import { defaultMaxAge, type PermitContext } from '#domain/actions/commands/action.ts';
import type { Command } from '#domain/actions/commands/command.ts';
import { changesPeers, planCommand, verdictOf } from './actions.ts';

const hub = domainName('');
const context: PermitContext = { readOnly: false, now: at(200), maxAge: defaultMaxAge, apiPrefix: () => null };
const evacuate = (name: string): Command => ({ kind: 'serverEvacuate', domain: hub, server: serverName(name) });
const five = aCluster()
  .withServers('n1', 'n2', 'n3', 'n4', 'n5')
  .withStream('THREE', ['n1', 'n2', 'n3'], { config: true })
  .withStream('ONE', ['n2'], { config: true });
const modelAt = (observations: readonly Observation[], ms = 200) => modelOf([live(), ...observations], ms);
const plan = (cluster: TestCluster, change: Partial<PermitContext> = {}, command = evacuate('n2')) =>
  planCommand(modelAt(cluster.poll(0)), command, { ...context, ...change });
const refused = (reason: string) => ({ kind: 'refused', reason });

describe('evacuating a server in one request', () => {
  it('is permitted when each of its streams has a target server', () => {
    expect(changesPeers(evacuate('n2'))).toBe(true);
    expect(plan(five)).toMatchObject({
      permit: { kind: 'allowed' },
      basis: { leader: 'n1', members: ['n1', 'n2', 'n3', 'n4', 'n5'] },
      effect: { kind: 'serverEmpties', server: 'n2', streams: 2 },
      request: { subject: ['$JS', 'API', 'SERVER', 'EVACUATE'], body: '{"peer":"n2"}' },
      cli: 'nats server cluster evacuate n2',
      olderCli: `nats request '$JS.API.SERVER.EVACUATE' '{"peer":"n2"}'`,
    });
  });

  it('is refused when a stream would lose a replica or stay behind', () => {
    const wide = five.withStream('WIDE', ['n1', 'n2', 'n3', 'n4', 'n5'], { config: true });
    expect(plan(wide).permit).toEqual(refused('streamsStay'));
    expect(plan(wide, {}, evacuate('n9')).permit).toEqual(refused('notAMember'));
  });

  it('is refused while a configuration is unread, since the stream may not fit elsewhere', () => {
    expect(plan(five.withStream('UNREAD', ['n2', 'n3', 'n4'], { config: false })).permit).toEqual(
      refused('dataTooOld'),
    );
  });

  it('is refused while the server counts more streams than were read from it', () => {
    const model = modelAt(five.poll(0));
    const n2 = model.servers.get(serverName('n2'))!;
    const more = { ...n2, totals: { ...n2.totals!, streams: 3 } };
    const servers = new Map([...model.servers, [n2.name, more]]);
    expect(planCommand({ ...model, servers }, evacuate('n2'), context).permit).toEqual(refused('dataTooOld'));
  });

  it('is refused while any replica lags or a membership change is in progress', () => {
    const behind = five.changeStream('THREE', {
      ...{ positions: { n3: 1 }, rows: { n3: { current: false, lag: 50 } } },
    });
    expect(plan(behind).permit).toEqual(refused('othersIncomplete'));
    const more = five.withStream('MORE', ['n1', 'n3', 'n4', 'n5'], { config: true, replicas: 3 });
    expect(plan(more).permit).toEqual(refused('changing'));
  });

  it('is refused for an unresponsive server and without a meta leader', () => {
    const dead = [...five.poll(0), ...five.kill('n2').rounds(2000, 3), ...five.kill('n2').poll(8000)];
    const now = { ...context, now: at(8200) };
    expect(planCommand(modelAt(dead, 8200), evacuate('n2'), now).permit).toEqual(refused('copySilent'));
    expect(plan(five.withMetaLeader(null)).permit).toEqual(refused('noMetaLeader'));
  });

  it('is refused for read-only users, on stale data, and when a server does not support the request', () => {
    expect(plan(five, { readOnly: true }).permit).toEqual(refused('readOnly'));
    expect(plan(five, { now: at(200 + 10 * defaultMaxAge) }).permit).toEqual(refused('dataTooOld'));
    expect(plan(five.changeServer('n4', { version: '2.14.0' })).permit).toEqual(refused('versionTooOld'));
  });

  it("is routed through a leaf node's domain", () => {
    const command: Command = { kind: 'serverEvacuate', domain: domainName('edge'), server: serverName('n2') };
    expect(plan(five, {}, command)).toMatchObject({
      permit: refused('noMetaLeader'),
      basis: { leader: null, members: [] },
      request: { subject: ['$JS', 'edge', 'API', 'SERVER', 'EVACUATE'] },
    });
  });

  it('is done once the server counts no streams or consumers, and open while peers still change', () => {
    const begun = plan(five);
    const away = aCluster()
      .withServers('n1', 'n2', 'n3', 'n4', 'n5')
      .withStream('THREE', ['n1', 'n4', 'n3'], { config: true });
    expect(verdictOf(modelAt(away.poll(0)), begun)).toEqual({
      kind: 'done',
      result: { kind: 'emptied', server: 'n2' },
    });
    expect(verdictOf(modelAt(five.poll(0)), begun)).toEqual({ kind: 'open', reason: 'timeout' });
    const moving = five.changeStream('THREE', { on: ['n1', 'n2', 'n3', 'n4'], replicas: 3 });
    expect(verdictOf(modelAt(moving.poll(0)), begun)).toEqual({ kind: 'open', reason: 'running' });
  });
});
