import { describe, expect, it } from 'vitest';
import { anyConfig } from '#testing/asset-config/any-config.ts';
import { readHcl, withoutMovedBlock } from '#testing/asset-config/hcl-reader.ts';
import { readYaml } from '#testing/asset-config/yaml-reader.ts';
import { test } from '#testing/property.ts';
import { isInteger } from '#domain/config/schema/config.ts';
import { goDuration, wholeSeconds } from '#domain/config/schema/duration.ts';
import { parseJsonText } from '#domain/config/schema/json-text.ts';
import { isObject, type Json, type JsonObject } from '#domain/config/schema/write.ts';
import { resourceLabel, resourceName } from '#domain/config/schema/resources.ts';
import { normalizeForTools } from './effective.ts';
import { streamConfig, streamFields } from './fields.ts';
import { kubernetesStream } from './kubernetes.ts';
import { natsStreamAdd, natsStreamEdit } from './nats-command.ts';
import { terraformStream } from './terraform.ts';
import { readStreamConfig } from './wire.ts';

const config = anyConfig(streamFields);
const objectOf = (json: Json | undefined): JsonObject => (json !== undefined && isObject(json) ? json : {});
/** Omits a value that equals the default. */
const orNothing = <T>(value: T, standard: unknown) => (value === standard ? undefined : value);
const limitOf = (value: number | bigint | 'unlimited') => (value === 'unlimited' ? undefined : value);

describe('for any stream configuration', () => {
  test.prop([config])('the Kubernetes resource has the same values', (given) => {
    const { metadata, spec, ...head } = objectOf(readYaml(kubernetesStream(given).text));
    expect(head).toEqual({ apiVersion: 'jetstream.nats.io/v1beta2', kind: 'Stream' });
    expect(metadata).toEqual({ name: resourceName(given.name) });
    const { maxMsgs, maxBytes } = normalizeForTools(given);
    expect(spec).toMatchObject({ name: given.name, storage: given.storage, retention: given.retention });
    expect(objectOf(spec)['description']).toBe(orNothing(given.description, ''));
    expect(objectOf(spec)['subjects']).toEqual(given.subjects.length === 0 ? undefined : given.subjects);
    expect(objectOf(spec)['metadata'] ?? {}).toEqual(given.metadata);
    expect(objectOf(spec)['maxMsgs']).toBe(limitOf(maxMsgs));
    expect(objectOf(spec)['maxBytes']).toBe(limitOf(maxBytes));
    expect(objectOf(spec)['maxAge']).toBe(given.maxAge === 0 ? undefined : goDuration(given.maxAge));
    const sources = given.sources.map(({ name, filterSubject: filter }) =>
      filter === '' ? { name } : { name, filterSubject: filter },
    );
    expect(objectOf(spec)['sources'] ?? []).toMatchObject(sources);
  });

  test.prop([config])(
    'the Terraform resource has the same values and reports fractional seconds as missing',
    (given) => {
      const { text, missing } = terraformStream(given);
      const { head, attributes, blocks } = readHcl(withoutMovedBlock(text));
      expect(head).toEqual(['resource', 'jetstream_stream', resourceLabel(given.name)]);
      expect(new Set(attributes.map(([name]) => name)).size).toBe(attributes.length);
      const reported = new Map(attributes);
      expect(reported.get('name')).toBe(given.name);
      expect(reported.get('description')).toBe(orNothing(given.description, ''));
      expect(reported.get('subjects')).toEqual(given.subjects.length === 0 ? undefined : given.subjects);
      expect(reported.get('metadata') ?? {}).toEqual(given.metadata);
      const seconds = wholeSeconds(given.maxAge);
      expect(reported.get('max_age') ?? null).toBe(seconds === 0 ? null : seconds);
      expect(missing.includes('maxAge')).toBe(seconds === null);
      const sources = blocks.filter(({ head: [kind] }) => kind === 'source');
      expect(sources.map((block) => new Map(block.attributes).get('name'))).toEqual(
        given.sources.map(({ name }) => name),
      );
      const mirror = blocks.find(({ head: [kind] }) => kind === 'mirror');
      expect(mirror && new Map(mirror.attributes).get('filter_subject')).toBe(
        orNothing(given.mirror?.filterSubject, ''),
      );
    },
  );

  test.prop([config])('the nats CLI file parses back to the configuration as servers interpret it', (given) => {
    const [, document = ''] = /<<'END_*'\n([^]*)\nEND_*$/.exec(natsStreamEdit(given)) ?? [];
    const parsed = parseJsonText(document);
    expect(parsed.ok && readStreamConfig(parsed.value)).toEqual({
      config: normalizeForTools(given),
      unknown: [],
      misread: [],
    });
  });

  test.prop([config])(
    'the command has no control characters and lists the fields that options cannot express',
    (given) => {
      const { text, byFile } = natsStreamAdd(given);
      expect(byFile.length > 0).toBe(text.startsWith('nats stream add --config /dev/stdin <<'));
      // A name containing a zero byte is rejected before anything is generated.
      if (!given.name.includes('\0')) expect(text).not.toMatch(/[^\P{Cc}\n]/u);
    },
  );
});

describe('a resource name is valid for its tool, whatever the stream is called', () => {
  test.prop([config])('in Kubernetes and Terraform', ({ name }) => {
    expect(resourceName(name)).toMatch(/^[a-z0-9](?:[-a-z0-9]{0,61}[a-z0-9])?$/);
    expect(resourceLabel(name)).toMatch(/^[A-Za-z_][A-Za-z0-9_-]*$/);
  });

  it.each([
    ['ORDERS', 'orders', 'ORDERS'],
    ['orders_EU.1', 'orders-eu-1', 'orders_EU_1'],
    ['-x-', 'x', '_-x-'],
    ['', 'unnamed', '_'],
    ['1e3', '1e3', '_1e3'],
    ['no', 'no', 'no'],
    ['a'.repeat(63), 'a'.repeat(63), 'a'.repeat(63)],
  ])('%s becomes %s and %s', (name, kubernetes, terraform) => {
    expect(resourceName(name)).toBe(kubernetes);
    expect(resourceLabel(name)).toBe(terraform);
  });

  it.each([
    ['订单', '支付'],
    [`${'a'.repeat(63)}_1`, `${'a'.repeat(63)}_2`],
  ])('%s and %s are different resources', (a, b) => {
    expect(resourceName(a)).not.toBe(resourceName(b));
    expect(resourceLabel(a)).not.toBe(resourceLabel(b));
  });
});

it.each([
  [1023, '1023'],
  [1024, '1K'],
  [1025, '1025'],
  [1024 ** 2, '1M'],
  [1536 * 1024, '1536K'],
  [2 ** 31 - 1, '2147483647'],
  [2 ** 31, '2G'],
  [1024 ** 4, '1T'],
  [2n ** 62n, '4194304T'],
])('%s bytes become an option that the CLI reads losslessly: %s', (maxBytes, option) => {
  expect(natsStreamAdd(streamConfig({ name: 'S', maxBytes })).text).toContain(`--max-bytes=${option} `);
});

it.each([2 ** 31 + 1, 2n ** 63n - 1n, 2 ** 53 - 1])(
  '%s bytes cannot be an option and are passed in a file',
  (maxBytes) => {
    const { text, byFile } = natsStreamAdd(streamConfig({ name: 'S', maxBytes }));
    expect(byFile).toEqual(['maxBytes']);
    expect(isInteger(maxBytes) && text.includes(`"max_bytes": ${maxBytes}`)).toBe(true);
  },
);
