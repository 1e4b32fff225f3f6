import { describe, expect, it } from 'vitest';
import { consumerConfig } from '#domain/config/consumer/fields.ts';
import { kubernetesConsumer } from '#domain/config/consumer/kubernetes.ts';
import { terraformConsumer } from '#domain/config/consumer/terraform.ts';
import type { ExportedConfig } from '#domain/config/schema/export.ts';
import { streamConfig } from '#domain/config/stream/fields.ts';
import { kubernetesStream } from '#domain/config/stream/kubernetes.ts';
import { terraformStream } from '#domain/config/stream/terraform.ts';
import { consumerSamples, moreConsumerSamples } from './consumer-samples.ts';
import { moreStreamSamples, streamSamples } from './stream-samples.ts';
import { nackConsumerNames, nackStreamNames, terraformConsumerNames, terraformStreamNames } from './tool-schemas.ts';

/** The keys in an export, each with its full path. `name` matches a line's indentation and key. */
function namesIn(text: string, name: RegExp): readonly string[] {
  const open: { readonly indent: number; readonly path: string }[] = [];
  return text.split('\n').flatMap((line) => {
    const [, blanks = '', key] = name.exec(line) ?? [];
    if (key === undefined) return [];
    while ((open.at(-1)?.indent ?? -1) >= blanks.length) open.pop();
    const path = [...open.map((one) => one.path), key].join('.');
    open.push({ indent: blanks.length, path: key });
    return [path];
  });
}

/** The keys under `spec`, except those under `metadata`, which are user-defined. */
function yamlNames(text: string): readonly string[] {
  return namesIn(text, /^((?: |- )*)([A-Za-z]+):/)
    .filter((path) => path.startsWith('spec.') && !/^spec\.metadata\./.test(path))
    .map((path) => path.slice('spec.'.length));
}

const hclNames = (text: string) => namesIn(text.split('\n').slice(1).join('\n'), /^( +)([a-z_]+) +[={]/);

const streams = [...Object.values(streamSamples), ...Object.values(moreStreamSamples)].flatMap(({ set, edit }) => [
  streamConfig({ name: 'S', ...set }),
  streamConfig({ name: 'S', ...set, ...edit }),
]);
const consumers = [...Object.values(consumerSamples), ...Object.values(moreConsumerSamples)].flatMap(
  ({ set, edit }) => [
    consumerConfig({ durableName: 'C', ...set }),
    consumerConfig({ durableName: 'C', ...set, ...edit }),
  ],
);

describe('every key in an export is in its schema', () => {
  it.each([
    ['a Kubernetes Stream', streams.map((one) => yamlNames(kubernetesStream(one).text)), nackStreamNames, []],
    [
      'a Kubernetes Consumer',
      consumers.map((one) => yamlNames(kubernetesConsumer('S', one).text)),
      nackConsumerNames,
      [],
    ],
    [
      'a Terraform stream',
      streams.map((one) => hclNames(terraformStream(one).text)),
      terraformStreamNames,
      ['placement_preferred'],
    ],
    [
      'a Terraform consumer',
      consumers.map((one) => hclNames(terraformConsumer('S', one).text)),
      terraformConsumerNames,
      [],
    ],
  ])('%s', (_, written, schema, unwritten) => {
    const names = new Set(written.flat());
    expect([...names].filter((name) => !schema.has(name))).toEqual([]);
    // 2.15.1 always rejects a preferred server.
    expect([...schema].filter((name) => !names.has(name))).toEqual(unwritten);
  });
});

describe('a field that is set is either exported or reported as missing from the export', () => {
  const reported = ({ text, missing }: ExportedConfig<string>, standard: ExportedConfig<string>, field: string) =>
    text !== standard.text || missing.includes(field);

  it.each(Object.entries(streamSamples).filter(([field]) => field !== 'name'))(
    '%s of a stream',
    (field, { set, edit }) => {
      const before = streamConfig({ name: 'S' });
      const after = { ...before, ...set, ...(field in set ? {} : edit) };
      expect(reported(kubernetesStream(after), kubernetesStream(before), field)).toBe(true);
      expect(reported(terraformStream(after), terraformStream(before), field)).toBe(true);
    },
  );

  it.each(Object.entries(consumerSamples).filter(([field]) => field !== 'durableName'))(
    '%s of a consumer',
    (field, { set }) => {
      const before = consumerConfig({ durableName: 'C' });
      const after = { ...before, ...set };
      expect(reported(kubernetesConsumer('S', after), kubernetesConsumer('S', before), field)).toBe(true);
      expect(reported(terraformConsumer('S', after), terraformConsumer('S', before), field)).toBe(true);
    },
  );
});
