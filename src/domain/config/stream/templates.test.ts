import { describe, expect, it } from 'vitest';
import { parseVersion } from '#domain/base/version.ts';
import { consumerTemplates } from '#domain/config/consumer/templates.ts';
import { validateConsumer } from '#domain/config/consumer/validate.ts';
import type { StreamContext } from './context.ts';
import { effectiveStream } from './effective.ts';
import { streamConfig } from './fields.ts';
import { natsStreamAdd } from './nats-command.ts';
import { streamTemplates } from './templates.ts';
import { isRefused, validateStream } from './validate.ts';

const context = (since: string): StreamContext => ({
  version: parseVersion(`${since}.0`),
  streams: [],
  limits: null,
  room: null,
  edited: null,
});

describe.each(Object.entries(streamTemplates))('the template %s', (_, template) => {
  const config = template.make({ name: 'T', replicas: 3, origins: ['A', 'B'] });

  it('is accepted by its declared release but not the previous one', () => {
    expect(isRefused(validateStream(config, context(template.since)))).toBe(false);
    const older = { '2.9': null, '2.10': '2.9', '2.12': '2.11' }[template.since];
    if (older !== null) expect(isRefused(validateStream(config, context(older)))).toBe(true);
  });

  it('can be created with command line options alone', () => {
    expect(natsStreamAdd(config).byFile).toEqual([]);
  });
});

it.each(Object.entries(consumerTemplates))(
  'the consumer template %s is accepted by its declared release',
  (_, template) => {
    const version = parseVersion(`${template.since}.0`);
    const stream = effectiveStream(streamConfig({ name: 'S' }), { version, find: () => null, serverLimits: null });
    const problems = validateConsumer(template.make('C'), {
      version,
      versions: [version],
      stream,
      consumers: [],
      limits: null,
      serverLimits: null,
      edited: null,
    });
    expect(problems).toEqual([]);
  },
);
