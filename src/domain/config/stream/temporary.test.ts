import { expect, it } from 'vitest';
import { realSettingsKey } from '../../base/temporary-settings';
import { withLimitsRetention, withMoreReplicas, withRealSettings } from './temporary';
import { readStreamConfig } from './wire';

const { config } = readStreamConfig({ name: 'S', retention: 'interest', num_replicas: 1, metadata: { team: 'a' } });

it('temporary Limits retention discards no old message', () => {
  expect(withLimitsRetention(config)).toMatchObject({ retention: 'limits', discard: 'new' });
});

it.each([withLimitsRetention(config), withMoreReplicas(config, 2)])(
  'setting back undoes change %#, and keeps what was edited meanwhile',
  (changed) => {
    expect(withRealSettings({ ...changed, description: 'Orders' })).toEqual({
      ...config,
      description: 'Orders',
    });
  },
);

it.each(['{"sealed":true}', '{"replicas":1,"sealed":true}', 'text'])('metadata that says %s sets nothing', (noted) => {
  const odd = { ...config, metadata: { [realSettingsKey]: noted } };
  expect(withRealSettings(odd)).toBe(odd);
});
