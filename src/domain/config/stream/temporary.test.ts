import { expect, it } from 'vitest';
import { realSettingsKey } from '#domain/base/temporary-settings.ts';
import { withLimitsRetention, withRealSettings } from './temporary.ts';
import { readStreamConfig } from './wire.ts';

const { config } = readStreamConfig({ name: 'S', retention: 'interest', num_replicas: 1, metadata: { team: 'a' } });

it('temporary Limits retention discards no old message', () => {
  expect(withLimitsRetention(config)).toMatchObject({ retention: 'limits', discard: 'new' });
});

it('setting back undoes that, and keeps what was edited meanwhile', () => {
  const edited = { ...withLimitsRetention(config), description: 'Orders' };
  expect(withRealSettings(edited)).toEqual({ ...config, description: 'Orders' });
});

it.each(['{"sealed":true}', '{"retention":"interest","discard":"old","sealed":true}', 'text'])(
  'metadata that says %s sets nothing',
  (noted) => {
    const odd = { ...config, metadata: { [realSettingsKey]: noted } };
    expect(withRealSettings(odd)).toBe(odd);
  },
);
