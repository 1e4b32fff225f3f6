import { describe, expect, it } from 'vitest';
import { at } from '#testing/builders.ts';
import {
  accountId,
  consumerKey,
  consumerName,
  domainName,
  serverName,
  streamKey,
  streamName,
} from '#domain/base/ids.ts';
import type { ActivityRow, ClusterEventKind } from './activity.ts';
import { deletionOf, isAbout } from './activity-filter.ts';

const streamOf = (account: string) =>
  ({ kind: 'stream', stream: streamKey(domainName(''), accountId(account), streamName('S')) }) as const;
const stream = streamOf('APP');
const consumer = { kind: 'consumer', consumer: consumerKey(stream.stream, consumerName('C')) } as const;
const row = (ms: number, kind: ClusterEventKind, place: ActivityRow['place'], rest = {}): ActivityRow => ({
  ...{ id: String(ms), at: at(ms), since: at(ms), times: 1, subject: '', from: null, to: null },
  ...{ kind, place, ...rest },
});

describe('the activity of', () => {
  it('a stream includes its consumers, but not its namesake in another account', () => {
    expect(isAbout(row(0, 'consumerCreated', consumer), stream)).toBe(true);
    expect(isAbout(row(0, 'streamPurged', streamOf('OTHER')), stream)).toBe(false);
  });

  it('a consumer includes a purge of its stream, but not a change', () => {
    expect(isAbout(row(0, 'streamPurged', stream), consumer)).toBe(true);
    expect(isAbout(row(0, 'streamChanged', stream), consumer)).toBe(false);
  });

  it('a server includes the leaderships that it lost', () => {
    const election = row(0, 'streamElection', stream, { from: 'n1', to: 'n2' });
    const concerns = (name: string) => isAbout(election, { kind: 'server', server: serverName(name) });
    expect(['n1', 'n3'].map(concerns)).toEqual([true, false]);
  });
});

describe('the deletion', () => {
  it('of an earlier stream of the same name is not that of the later one', () => {
    const rows = [row(0, 'streamDeleted', stream), row(1, 'streamCreated', stream)];
    expect(deletionOf(rows, stream)).toBeNull();
    expect(deletionOf([row(2, 'streamDeleted', stream), ...rows], stream)?.at).toBe(at(2));
  });

  it('is the last one if the creation in between was missed', () => {
    expect(deletionOf([row(0, 'streamDeleted', stream), row(9, 'streamDeleted', stream)], stream)?.at).toBe(at(9));
  });

  it('of a consumer is that of its stream only if the two went together', () => {
    const ofStream = row(5, 'streamDeleted', stream);
    expect(deletionOf([row(4, 'consumerDeleted', consumer, { isRoutine: true }), ofStream], consumer)).toBe(ofStream);
    expect(deletionOf([row(1, 'consumerDeleted', consumer), ofStream], consumer)?.at).toBe(at(1));
  });
});
