import { describe, expect, it } from 'vitest';
import { streamConfig } from '#wire/stream.ts';
import { configChanges } from './config-changes.ts';

const config = (fields: object) => streamConfig({ name: 'S', subjects: ['a'], num_replicas: 1, ...fields });

describe('the changes of a configuration', () => {
  it('have the servers’ field names, and durations as the CLI writes them', () => {
    const before = config({ duplicate_window: 120e9, metadata: { team: 'a' } });
    const after = config({ subjects: ['a', 'b'], max_age: 5400e9, duplicate_window: 1e9, deny_purge: true });
    expect(configChanges(before, after)).toEqual([
      { field: 'subjects', from: 'a', to: 'a, b' },
      { field: 'max_age', from: 'unlimited', to: '1h30m' },
      { field: 'duplicate_window', from: '2m', to: '1s' },
      { field: 'deny_purge', from: null, to: 'true' },
      { field: 'metadata.team', from: 'a', to: null },
    ]);
  });

  it('leave out what a newer server adds by itself', () => {
    expect(configChanges(config({}), config({ allow_msg_ttl: false, metadata: { '_nats.ver': '2.15.3' } }))).toEqual(
      [],
    );
  });

  it('reach into nested fields', () => {
    const after = config({ mirror: { name: 'A', filter_subject: 'x' }, consumer_limits: { inactive_threshold: 60e9 } });
    expect(configChanges(config({ mirror: { name: 'A' } }), after)).toEqual([
      { field: 'mirror.filter_subject', from: null, to: 'x' },
      { field: 'consumer_limits.inactive_threshold', from: null, to: '1m' },
    ]);
  });
});
