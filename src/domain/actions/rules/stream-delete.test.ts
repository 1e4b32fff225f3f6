import { describe, expect, it } from 'vitest';
import { aCluster, at } from '#testing/builders.ts';
import { modelOf } from '#testing/replay.ts';
import { accountId, domainName, streamKey, streamName } from '#domain/base/ids.ts';
import { defaultMaxAge, type PermitContext } from '#domain/actions/commands/action.ts';
import type { PreflightResult } from '#domain/actions/commands/preflight.ts';
import { changesPeers, departureFrom, planCommand, preflightOf, verdictOf } from './actions.ts';

const command = {
  kind: 'streamDelete',
  stream: streamKey(domainName(''), accountId('APP'), streamName('S')),
} as const;
const cluster = aCluster()
  .withServers('n1', 'n2', 'n3')
  .withStream('S', ['n1', 'n2', 'n3'], { config: true, lastSeq: 500 });
const model = modelOf(cluster.poll(0), 200);
const context: PermitContext = {
  readOnly: false,
  now: at(200),
  maxAge: defaultMaxAge,
  apiPrefix: (account) => [account, '$JS', 'API'],
};
const plan = (change: Partial<PermitContext> = {}) => planCommand(model, command, { ...context, ...change });
const refused = (reason: string) => ({ kind: 'refused', reason });
const gone: PreflightResult = { kind: 'streamGone' };

describe('deleting a stream', () => {
  it('counts what is deleted and sends one request without a body', () => {
    expect(plan()).toMatchObject({
      permit: { kind: 'allowed' },
      basis: { leader: 'n1', members: ['n1', 'n2', 'n3'] },
      effect: { kind: 'streamGoes', unseen: false },
      request: { subject: ['APP', '$JS', 'API', 'STREAM', 'DELETE', 'S'], body: '' },
      cli: 'nats stream rm S --force',
    });
    expect(changesPeers(command)).toBe(false);
  });

  it('warns that there may be more consumers than the polled replicas listed', () => {
    expect(plan().effect).toMatchObject({ consumers: 0 });
    const counted = modelOf(cluster.changeStream('S', { consumerCount: 2 }).poll(0), 200);
    expect(planCommand(counted, command, context).effect).toMatchObject({ consumers: 2, moreConsumers: true });
  });

  it('is refused for an unknown or already deleted stream', () => {
    const stream = streamKey(domainName(''), accountId('APP'), streamName('T'));
    expect(planCommand(model, { ...command, stream }, context).permit).toEqual(refused('notReported'));
    expect(plan({ preflight: gone }).permit).toEqual(refused('notReported'));
  });

  it('is refused when the account is unreachable and for a read-only user', () => {
    expect(plan({ apiPrefix: () => null })).toMatchObject({ permit: refused('noAccess'), request: null });
    expect(plan({ readOnly: true }).permit).toEqual(refused('readOnly'));
  });

  it('is tied to that exact stream, so a recreated one has a different basis', () => {
    const later = aCluster()
      .withServers('n1', 'n2', 'n3')
      .withStream('S', ['n1', 'n2', 'n3'], { config: true, created: at(100) });
    const other = planCommand(modelOf(later.poll(0), 200), command, context);
    expect(other.basis.asked).not.toBe(plan().basis.asked);
  });

  it('proceeds after a leader change, which the audit log records, but not if the stream was recreated', () => {
    const later = (change: Parameters<typeof cluster.changeStream>[1]) =>
      planCommand(modelOf(cluster.changeStream('S', change).poll(0), 200), command, context);
    expect(later({ leader: 'n2' }).basis.leader).toBe('n2');
    expect(departureFrom(plan(), later({ leader: 'n2' }))).toBeNull();
    expect(departureFrom(plan(), later({ created: at(100) }))).toBe('planChanged');
  });

  it('is verified only when the account reports that the stream does not exist', () => {
    expect(preflightOf(model, command)).toEqual({ kind: 'streamContent', stream: command.stream, filter: null });
    expect(verdictOf(model, plan(), gone)).toEqual({ kind: 'done', result: { kind: 'deleted' } });
    expect(verdictOf(model, plan())).toEqual({ kind: 'open', reason: 'timeout' });
  });
});

it('blames a cut-off site on its servers, and not on a meta group that may well have a leader', () => {
  const sites = cluster.withServer('e1', { domain: 'edge', cluster: 'edge' }).withStream('E', ['e1']);
  const cut = modelOf([...sites.poll(0), ...sites.kill('e1').poll(2000)], 2200);
  const stream = streamKey(domainName('edge'), accountId('APP'), streamName('E'));
  const later = { ...context, now: at(2200) };
  expect(planCommand(cut, { ...command, stream }, later).permit).toEqual(refused('domainSilent'));
  expect(planCommand(cut, command, later).permit).toEqual({ kind: 'allowed' });
});
