import { describe, expect, it } from 'vitest';
import { streamConfig } from '#domain/config/stream/fields.ts';
import { estimateStorage } from './estimate.ts';

const stated = { rate: 100, size: 970 };

describe('the storage estimate for a stream', () => {
  it('counts a day of messages, including per-message overhead', () => {
    expect(estimateStorage(streamConfig({}), stated)).toEqual({
      bytesPerDay: 100 * 1000 * 86_400,
      settled: null,
      isLimitedPerSubject: false,
      by: null,
      fullAfter: null,
    });
  });

  it('is bounded by a per-subject limit, at a size that depends on the number of subjects', () => {
    const bucket = estimateStorage(streamConfig({ maxMsgsPerSubject: 1 }), stated);
    expect(bucket).toMatchObject({ settled: null, by: null, isLimitedPerSubject: true });
  });

  it('names the limit that is reached first, and when', () => {
    const config = streamConfig({ maxBytes: 1_000_000_000, maxMsgs: 500_000, maxAge: 86_400_000_000_000 });
    expect(estimateStorage(config, stated)).toMatchObject({ settled: 500_000_000, by: 'maxMsgs', fullAfter: 5_000 });
    expect(estimateStorage({ ...config, maxMsgs: 'unlimited' }, stated)).toMatchObject({
      settled: 1e9,
      by: 'maxBytes',
    });
    expect(estimateStorage({ ...config, maxMsgs: 0, maxBytes: 0 }, stated)).toMatchObject({
      by: 'maxAge',
      fullAfter: 86_400,
    });
  });

  it('never fills up without messages', () => {
    expect(estimateStorage(streamConfig({ maxBytes: 10 }), { rate: 0, size: 1 })).toMatchObject({
      bytesPerDay: 0,
      settled: 10,
      fullAfter: null,
    });
  });
});
