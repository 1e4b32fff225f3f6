import { describe, expect, it } from 'vitest';
import { consumerConfig } from '#domain/config/consumer/fields.ts';
import { kubernetesConsumer } from '#domain/config/consumer/kubernetes.ts';
import { natsConsumerAdd } from '#domain/config/consumer/nats-command.ts';
import { terraformConsumer } from '#domain/config/consumer/terraform.ts';
import { consumerSettings } from '#domain/config/consumer/wire.ts';
import { jsonText } from '#domain/config/schema/json-text.ts';
import { streamConfig } from '#domain/config/stream/fields.ts';
import { kubernetesStream } from '#domain/config/stream/kubernetes.ts';
import { natsStreamAdd, natsStreamEdit } from '#domain/config/stream/nats-command.ts';
import { terraformStream } from '#domain/config/stream/terraform.ts';
import { streamRequest } from '#domain/config/stream/wire.ts';
import { importConfig } from './import-config.ts';

const read = (text: string) => importConfig(text, 'stream');
const config = streamConfig({ name: 'S', subjects: ['s.>'], maxAge: 31_536_000_000_000_000n });
const text = jsonText(streamRequest(config));
const consumer = consumerConfig({ name: 'C', durableName: 'C', ackPolicy: 'explicit', maxDeliver: 5 });
const consumerText = jsonText(consumerSettings(consumer));

describe('importing a configuration from tool output', () => {
  it.each([
    ['the JSON of this console, and what nats stream add --config takes', text],
    ['nats stream info --json, and backup.json', `{"config": ${text}, "created": "x", "state": {"messages": 0}}`],
    ['an API response', `{"type": "io.nats.jetstream.api.v1.stream_info_response", "total": 0, "config": ${text}}`],
    ['a list with one entry', `{"total": 1, "offset": 0, "limit": 256, "streams": [{"config": ${text}, "state": {}}]}`],
    ['one in brackets', `[${text}]`],
  ])('%s', (_, written) => {
    expect(read(written)).toEqual({ ok: true, value: { config, unknown: [], set: 3 } });
  });

  it.each([
    consumerText,
    `{"stream_name": "S", "name": "C", "config": ${consumerText}, "num_pending": 7}`,
    `{"total": 1, "consumers": [{"stream_name": "S", "name": "C", "config": ${consumerText}}]}`,
  ])('reads a consumer: %s', (written) => {
    expect(importConfig(written, 'consumer')).toEqual({ ok: true, value: { config: consumer, unknown: [], set: 4 } });
  });

  it("reports the extra field in a server's store file and does not send it", () => {
    const file = '{"Created": "2026-12-01T10:00:00Z", "name": "METERS", "subjects": ["meters.>"], "num_replicas": 3}';
    expect(read(file)).toMatchObject({
      ok: true,
      value: { config: { name: 'METERS', replicas: 3 }, unknown: [{ path: ['Created'] }] },
    });
  });
});

describe('importing a configuration from a hand-saved file', () => {
  it.each([
    ['with surrounding whitespace', `\n\n  ${text}\t\n`],
    ['with a byte order mark', `\ufeff${text}`],
    ['with Windows line endings', text.replaceAll('\n', '\r\n')],
    ['with classic Mac line endings', text.replaceAll('\n', '\r')],
    ['with non-breaking spaces from a web page', text.replaceAll('  ', '\u00a0 ')],
  ])('%s', (_, saved) => {
    expect(read(saved)).toMatchObject({ ok: true, value: { config } });
  });

  it('leaves whitespace inside strings unchanged', () => {
    expect(read('{"name": "S",\u00a0"description": "a\u00a0b \\"\u2003"}')).toMatchObject({
      value: { config: { description: 'a\u00a0b "\u2003' } },
    });
  });
});

describe('identifies input that cannot be imported', () => {
  it.each([
    ['', { kind: 'empty' }],
    ['  \n', { kind: 'empty' }],
    ['{"name": }', { kind: 'notJson', line: 1, column: 10, found: '}' }],
    ['{"name": "S",\r "subjects": ["a",]\r}', { kind: 'notJson', line: 2, column: 19, found: ']' }],
    ['name: S\nsubjects: [a]', { kind: 'notJson', line: 1, column: 1, found: 'n' }],
    ['"S"', { kind: 'notObject' }],
    ['{"error": {"code": 404}}', { kind: 'refusal' }],
    ['{"hello": "world"}', { kind: 'nothingKnown' }],
    ['{}', { kind: 'nothingKnown' }],
    ['{"config": {}}', { kind: 'nothingKnown' }],
    ['{"name": "S", "max_age": "soon"}', { kind: 'misread', misread: [{ path: ['max_age'], why: 'notInteger' }] }],
  ])('%j', (given, error) => {
    expect(read(given)).toEqual({ ok: false, error });
  });

  it.each([
    ['natsCommand', natsStreamAdd(config).text],
    ['natsCommand', natsStreamEdit(config)],
    ['natsCommand', natsConsumerAdd('S', consumer).text],
    ['kubernetes', kubernetesStream(config).text],
    ['kubernetes', kubernetesConsumer('S', consumer).text],
    ['kubernetes', '{"apiVersion": "jetstream.nats.io/v1beta2", "kind": "Stream", "spec": {"name": "S"}}'],
    ['terraform', terraformStream(config).text],
    ['terraform', terraformConsumer('S', consumer).text],
    ['report', 'Information for Stream ORDERS created 2026-12-24 16:02:10\n\n  Subjects: orders.>'],
    ['report', `16:02:16 Sending request on "$JS.API.STREAM.INFO.S"\n16:02:16 Received with rtt 1.8ms\n${text}`],
    ['report', '╭────────────────╮\n│     Streams    │'],
    ['names', '["ORDERS", "EVENTS"]'],
    ['names', '{"total": 0, "streams": []}'],
    ['several', `[${text}, ${text}]`],
    ['several', `{"total": 2, "streams": [{"config": ${text}}, {"config": ${text}}]}`],
    ['consumerConfig', consumerText],
    ['consumerConfig', `{"stream_name": "S", "name": "C", "config": ${consumerText}}`],
  ])('%s: %s', (what, given) => {
    expect(read(given)).toEqual({ ok: false, error: { kind: 'other', what } });
  });

  it('a stream configuration when a consumer is expected', () => {
    expect(importConfig(text, 'consumer')).toEqual({ ok: false, error: { kind: 'other', what: 'streamConfig' } });
  });

  it('ten megabytes of text, rejected before parsing', () => {
    expect(read(`{"name": "${'x'.repeat(10_000_000)}"}`)).toEqual({ ok: false, error: { kind: 'tooLong' } });
  });

  it.each([40, 2_800, 5_000])('a field nested %i levels, rejected as too deep', (depth) => {
    const deep = `{"name": "S", "later": ${'['.repeat(depth)}${']'.repeat(depth)}}`;
    expect(read(deep)).toEqual({ ok: false, error: { kind: 'tooDeep' } });
  });
});
