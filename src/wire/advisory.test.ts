import { describe, expect, it } from 'vitest';
import { advisoryEvent } from './advisory.ts';

const type = (name: string) => `io.nats.jetstream.advisory.v1.${name}`;
const head = { id: 'abc', timestamp: '2026-08-21T10:00:00.5Z' };
const read = (event: object) => {
  const decoded = advisoryEvent.decode({ ...head, ...event });
  if (!decoded.ok) throw new Error(JSON.stringify(decoded.error));
  return decoded.value;
};
const refused = (event: object) => advisoryEvent.decode(event).ok;

describe('an advisory', () => {
  it('for a stream change includes its domain, omitted for the default domain', () => {
    const action = { type: type('stream_action'), stream: 'S', action: 'delete' };
    expect(read({ ...action, domain: 'hub' })).toMatchObject({ kind: 'assetChanged', domain: 'hub' });
    expect(read(action)).not.toHaveProperty('domain');
    expect(read({ ...action, domain: '' })).not.toHaveProperty('domain');
  });

  it('for a stream change has no account, which comes from the import prefix instead', () => {
    expect(read({ type: type('stream_action'), stream: 'S', action: 'create', domain: 'hub' })).toEqual({
      kind: 'assetChanged',
      id: 'abc',
      time: Date.UTC(2026, 7, 21, 10, 0, 0, 500),
      domain: 'hub',
      account: null,
      stream: 'S',
      consumer: null,
      action: 'created',
    });
  });

  it.each([
    ['create', 'created'],
    ['modify', 'updated'],
    ['delete', 'deleted'],
  ])('with the action %s is decoded as %s', (action, expected) => {
    expect(read({ type: type('consumer_action'), stream: 'S', consumer: 'C', action })).toMatchObject({
      consumer: 'C',
      action: expected,
    });
  });

  it('with an unknown action is undecodable', () => {
    expect(refused({ ...head, type: type('stream_action'), stream: 'S', action: 'archive' })).toBe(false);
  });

  it('for a leader election names the account, or null if 2.9 omits it', () => {
    const elected = { type: type('stream_leader_elected'), stream: 'S', leader: 'n2' };
    expect(read({ ...elected, account: 'APP' })).toMatchObject({ kind: 'leaderElected', account: 'APP', leader: 'n2' });
    expect(read(elected)).toMatchObject({ account: null });
  });

  it('for a meta leader election names the peer, not the server', () => {
    expect(read({ type: type('domain_leader_elected'), leader: 'cli6fjj9', replicas: [] })).toMatchObject({
      kind: 'metaLeaderElected',
      leader: 'cli6fjj9',
    });
  });

  it('for a lost quorum can refer to a consumer', () => {
    expect(read({ type: type('consumer_quorum_lost'), account: 'A', stream: 'S', consumer: 'C' })).toMatchObject({
      kind: 'quorumLost',
      consumer: 'C',
    });
  });

  it.each([
    ['stream_batch_abandoned', { account: 'APP', batch: 'b1', reason: 'incomplete' }, 'batchAbandoned', 'incomplete'],
    [
      'consumer_pause',
      { consumer: 'C', paused: true, pause_until: '2026-12-24T16:38:09.602Z' },
      'consumerPaused',
      null,
    ],
    ['consumer_pause', { consumer: 'C', paused: false, pause_until: '0001-01-01T00:00:00Z' }, 'consumerResumed', null],
    ['consumer_group_pinned', { consumer: 'C', group: 'g', pinned_id: 'GrxMt7j1TT0JqKeiUJMZiS' }, 'clientPinned', null],
    ['consumer_group_unpinned', { consumer: 'C', group: 'g', reason: 'admin' }, 'clientUnpinned', 'admin'],
    ['max_deliver', { consumer: 'C', stream_seq: 3, deliveries: 1 }, 'maxDeliveries', null],
    ['nak', { consumer: 'C', consumer_seq: 1, stream_seq: 1, deliveries: 1 }, 'messageNaked', null],
    [
      'terminated',
      { consumer: 'C', stream_seq: 2, reason: 'because it is bad' },
      'messageTerminated',
      'because it is bad',
    ],
    ['snapshot_create', { state: { messages: 5 }, client: { acc: 'APP' } }, 'backupBegun', null],
    ['snapshot_complete', { start: '2026-12-24T16:37:12.8Z', end: '2026-12-24T16:37:13Z' }, 'backupEnded', null],
    ['snapshot_complete', { error: 'flow control timeout' }, 'backupFailed', 'flow control timeout'],
    ['restore_create', { client: { acc: 'APP' } }, 'restoreBegun', null],
    ['restore_complete', { bytes: 105, client: { acc: 'APP' } }, 'restoreEnded', null],
  ])('of type %s, as sent by 2.15.3, describes a stream or consumer event: %o', (name, rest, event, why) => {
    expect(read({ type: type(name), stream: 'S', ...rest })).toMatchObject({
      kind: 'assetEvent',
      stream: 'S',
      consumer: 'consumer' in rest ? 'C' : null,
      event,
      why,
    });
  });

  it('for an alarm, as sent by 2.15.3, names its server', () => {
    const place = { server: 'n3', server_id: 'NCUHOFMW', cluster: 'C1' };
    expect(read({ type: type('server_out_of_space'), ...place, stream: 'BIG' })).toMatchObject({
      kind: 'outOfStorage',
      server: 'n3',
      run: 'NCUHOFMW',
    });
    expect(read({ type: type('api_limit_reached'), server: 'n3', dropped: 20 })).toMatchObject({
      kind: 'apiLimitReached',
      server: 'n3',
      dropped: 20,
    });
    expect(read({ type: type('meta_rescue'), ...place, prev_quorum: 2, new_quorum: 1 })).toMatchObject({
      kind: 'metaRescue',
      server: 'n3',
      votes: { before: 2, now: 1 },
    });
  });

  it('of a type newer than this console is kept with its type', () => {
    expect(read({ type: type('stream_archived'), account: 'A' })).toEqual({
      kind: 'other',
      id: 'abc',
      time: Date.UTC(2026, 7, 21, 10, 0, 0, 500),
      type: type('stream_archived'),
    });
  });

  it('without an ID, a type or the fields of its type is undecodable', () => {
    expect(refused({ type: type('server_removed') })).toBe(false);
    expect(refused({ id: 'abc' })).toBe(false);
    expect(refused({ ...head, type: type('stream_leader_elected'), stream: 'S' })).toBe(false);
    expect(refused({ ...head, type: type('domain_leader_elected') })).toBe(false);
    expect(refused({ ...head, type: type('stream_quorum_lost') })).toBe(false);
  });
});
