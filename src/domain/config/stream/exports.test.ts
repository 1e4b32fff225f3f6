import { describe, expect, it } from 'vitest';
import { source } from '#testing/asset-config/sources.ts';
import { consumerConfig, type ConsumerConfig } from '#domain/config/consumer/fields.ts';
import { kubernetesConsumer } from '#domain/config/consumer/kubernetes.ts';
import { natsConsumerAdd, natsConsumerEdit } from '#domain/config/consumer/nats-command.ts';
import { terraformConsumer } from '#domain/config/consumer/terraform.ts';
import { day, durationNs, hour, millisecond, minute, second } from '#domain/config/schema/duration.ts';
import { yamlText } from '#domain/config/schema/yaml.ts';
import { streamConfig, type StreamConfig } from './fields.ts';
import { kubernetesStream } from './kubernetes.ts';
import { natsStreamAdd, natsStreamEdit } from './nats-command.ts';
import { terraformStream } from './terraform.ts';

const rich = streamConfig({
  name: 'ORDERS',
  description: "all of the shop's",
  subjects: ['orders.>', '$KV.x'],
  replicas: 3,
  maxAge: durationNs(30, day),
  maxBytes: 5 * 1024 ** 3,
  allowDirect: true,
  placement: { cluster: 'C1', tags: ['ssd'], preferred: '' },
  sources: [source({ name: 'OTHER', filterSubject: 'a.b' })],
  metadata: { team: 'shop' },
});

describe('nats stream add', () => {
  it('passes each field as a shell-quoted option', () => {
    expect(natsStreamAdd(rich).text.split(' \\\n  ')).toEqual([
      'nats stream add ORDERS --defaults',
      `'--description=all of the shop'\\''s'`,
      `'--subjects=orders.>'`,
      `'--subjects=$KV.x'`,
      '--replicas=3',
      '--max-age=720h',
      '--max-bytes=5G',
      '--cluster=C1',
      '--tag=ssd',
      `'--source={"name": "OTHER","filter_subject": "a.b"}'`,
      '--dupe-window=0s',
      '--allow-direct',
      '--metadata=team=shop',
    ]);
  });

  it('supplies the subject that the CLI would prompt for, and disables what it enables by default', () => {
    const { text } = natsStreamAdd(streamConfig({ name: 'S' }));
    expect(text).toContain('--subjects=S');
    expect(text).toContain('--no-allow-direct');
  });

  it.each<[string, Partial<StreamConfig>]>([
    ['maxBytes', { maxBytes: 5_000_000_001 }],
    ['subjects', { subjects: ['a,b'] }],
    ['metadata', { metadata: { 'a:b': 'c' } }],
    ['sealed', { sealed: true }],
    ['name', { name: '-x' }],
    ['description', { description: 'a\0b' }],
    ['subjects', { subjects: ['s', 'a\0'] }],
    ['placement', { placement: { cluster: '\0', tags: [], preferred: '' } }],
    ['metadata', { metadata: { a: '\0' } }],
    ['placement', { placement: { cluster: 'C1', tags: [], preferred: 'n1' } }],
    ['subjectTransform', { subjectTransform: { source: '', destination: 'b' } }],
    ['subjectTransform', { subjectTransform: { source: '*', destination: 'a\0.$1' } }],
    ['republish', { republish: { source: '', destination: 'b', headersOnly: false } }],
  ])('uses a file when no option can express %s', (field, given) => {
    const { text, byFile } = natsStreamAdd(streamConfig({ name: 'S', subjects: ['s'], ...given }));
    expect(byFile).toEqual([field]);
    expect(text).toMatch(/^nats stream add --config \/dev\/stdin <<'END'\n\{[^]*\}\nEND$/);
  });

  it('normalizes values that the CLI would reject, as servers do', () => {
    const { text } = natsStreamAdd(
      streamConfig({ name: 'S', subjects: ['s'], maxMsgs: -7, maxBytes: -2, replicas: 0 }),
    );
    expect(text).not.toMatch(/max-(msgs|bytes)/);
    expect(text).not.toContain('--replicas');
    expect(natsStreamEdit(streamConfig({ name: 'S', replicas: 0 }))).toContain('"num_replicas": 1');
  });

  it('edits with the full configuration', () => {
    expect(natsStreamEdit(streamConfig({ name: 'S', maxAge: durationNs(365, day) }))).toContain(
      '"max_age": 31536000000000000',
    );
  });
});

it("a key-value bucket's stream is edited from a different file than the one the CLI prompts on", () => {
  expect(natsStreamEdit(streamConfig({ name: 'KV_a' }))).toMatch(
    /^nats stream edit --config \/dev\/fd\/3 KV_a --force 3<</,
  );
});

describe('nats consumer add', () => {
  const added = (given: Partial<ConsumerConfig>) =>
    natsConsumerAdd('S', consumerConfig({ durableName: 'C', ackPolicy: 'explicit', ...given }));

  it('passes each field as an option', () => {
    expect(
      added({ filterSubject: 'a.*', ackWait: minute, maxDeliver: 5, sampleFrequency: '50' }).text.split(' \\\n  '),
    ).toEqual([
      'nats consumer add S C --defaults',
      '--pull',
      `'--filter=a.*'`,
      '--deliver=all',
      '--replay=instant',
      '--ack=explicit',
      '--wait=1m',
      '--max-deliver=5',
      '--sample=50',
    ]);
    expect(added({ deliverSubject: 'to.me', heartbeat: 5 * second, durableName: '', name: 'E' }).text).toContain(
      '--target=to.me \\\n  --ephemeral',
    );
  });

  it.each<[string, Partial<ConsumerConfig>]>([
    ['backoff', { backoff: [second] }],
    ['deliverPolicy', { deliverPolicy: 'by_start_time', optStartTime: '2026-01-02T03:04:05Z' }],
    ['maxAckPending', { maxAckPending: 'unlimited' }],
    ['priorityPolicy', { priorityPolicy: 'overflow', priorityGroups: ['a'] }],
    ['filterSubjects', { filterSubjects: ['a'] }],
    ['direct', { direct: true }],
    ['durableName', { durableName: '@file' }],
    ['sampleFrequency', { sampleFrequency: '50%' }],
  ])('uses a file when no option can express %s', (field, given) => {
    expect(added(given).byFile).toEqual([field]);
  });
});

describe('nats consumer edit', () => {
  const edited = (stream: string, given: Partial<ConsumerConfig>) =>
    natsConsumerEdit(stream, consumerConfig({ durableName: 'C', name: 'C', ...given })).split(' <<')[0];

  it('passes the full configuration, and option-like names as names', () => {
    expect(edited('S', {})).toBe('nats consumer edit --config /dev/stdin S C --force');
    expect(edited('-S', {})).toBe('nats consumer edit --config /dev/stdin --force -- -S C');
  });

  it('falls back to add when the CLI refuses to edit', () => {
    expect(edited('S', { durableName: '' })).toBe('nats consumer add --config /dev/stdin S');
    expect(edited('@S', { backoff: [second] })).toBe('nats consumer add --config /dev/stdin -- @S');
  });
});

describe('a Kubernetes resource', () => {
  it('describes a stream', () => {
    const { text, missing } = kubernetesStream(rich);
    expect(missing).toEqual([]);
    expect(text.split('\n')).toEqual([
      'apiVersion: jetstream.nats.io/v1beta2',
      'kind: Stream',
      'metadata:',
      '  name: orders',
      'spec:',
      '  name: ORDERS',
      `  description: "all of the shop's"`,
      '  subjects:',
      '    - "orders.>"',
      '    - "$KV.x"',
      '  retention: limits',
      '  storage: file',
      '  replicas: 3',
      '  maxAge: "720h"',
      '  maxBytes: 5368709120',
      '  discard: old',
      '  allowDirect: true',
      '  metadata:',
      '    team: shop',
      '  placement:',
      '    cluster: C1',
      '    tags:',
      '      - ssd',
      '  sources:',
      '    - name: OTHER',
      '      filterSubject: a.b',
    ]);
  });

  it('reports fields it cannot express', () => {
    const consumer = { name: 'C', deliverSubject: 'to.me' };
    const lost = { allowBatchPublish: true, mirror: source({ name: 'M', consumer }) };
    expect(kubernetesStream(streamConfig(lost)).missing).toEqual(['allowBatchPublish', 'mirror']);
    const flow = consumerConfig({ name: 'E', ackPolicy: 'flow_control', maxAckPending: 'unlimited' });
    expect(kubernetesConsumer('S', flow).missing).toEqual(['durableName', 'ackPolicy', 'maxAckPending']);
  });

  it('describes a consumer', () => {
    const { text } = kubernetesConsumer(
      'S',
      consumerConfig({
        durableName: 'C',
        ackPolicy: 'explicit',
        deliverPolicy: 'last_per_subject',
        filterSubject: 'yes',
        backoff: [second, hour],
      }),
    );
    expect(text).toContain('  name: s-c\n');
    expect(text).toContain('  deliverPolicy: lastPerSubject\n');
    // A string that YAML could read as a boolean is quoted.
    expect(text).toContain('  filterSubject: "yes"\n');
    expect(text).toContain('  backoff:\n    - "1s"\n    - "1h"');
  });

  it('is YAML in which no string can be read as another type', () => {
    expect(yamlText({ a: '1', b: 'null', c: '', d: 'a: b', e: [], f: {}, g: [{ h: [1] }], i: '- x', j: 'a\nb' })).toBe(
      'a: "1"\nb: "null"\nc: ""\nd: "a: b"\ne: []\nf: {}\ng:\n  - h:\n      - 1\ni: "- x"\nj: "a\\nb"',
    );
  });
});

describe('a Terraform resource', () => {
  it('describes a stream', () => {
    const { text, missing } = terraformStream(rich);
    expect(missing).toEqual([]);
    expect(text.replace(/ +=/g, ' =').split('\n')).toEqual([
      'resource "jetstream_stream" "ORDERS" {',
      '  name = "ORDERS"',
      `  description = "all of the shop's"`,
      '  subjects = ["orders.>", "$KV.x"]',
      '  retention = "limits"',
      '  storage = "file"',
      '  replicas = 3',
      '  max_age = 2592000',
      '  max_bytes = 5368709120',
      '  discard = "old"',
      '  metadata = {',
      '    "team" = "shop"',
      '  }',
      '  allow_direct = true',
      '  duplicate_window = 0',
      '  placement_cluster = "C1"',
      '  placement_tags = ["ssd"]',
      '',
      '  source {',
      '    name = "OTHER"',
      '    filter_subject = "a.b"',
      '  }',
      '}',
    ]);
  });

  it('caps the duplicate window at the max age', () => {
    expect(terraformStream(streamConfig({ name: 'S', maxAge: minute })).text).toMatch(/duplicate_window += 60/);
    expect(terraformStream(streamConfig({ name: 'S' })).text).toMatch(/duplicate_window += 120/);
  });

  it('escapes strings that would start a template', () => {
    expect(terraformStream(streamConfig({ name: 'S', description: '${a} %{b}' })).text).toContain('"$${a} %%{b}"');
  });

  it('names the preferred server', () => {
    const placement = { cluster: 'C1', tags: [], preferred: 'n1' };
    expect(terraformStream(streamConfig({ placement })).text).toMatch(/placement_preferred += "n1"/);
  });

  it('reports fields it cannot express', () => {
    const lost = { maxAge: 1_500 * millisecond, sealed: true, placement: { cluster: '', tags: ['a'], preferred: '' } };
    expect(terraformStream(streamConfig(lost)).missing).toEqual(['maxAge', 'sealed', 'placement']);
    const paused = consumerConfig({ durableName: 'C', pauseUntil: '2040-01-01T00:00:00Z', ackWait: millisecond });
    expect(terraformConsumer('S', paused).missing).toEqual(['pauseUntil', 'ackWait']);
  });

  it('omits fields that the provider rejects in combination', () => {
    const push = terraformConsumer('S', consumerConfig({ durableName: 'C', deliverSubject: 'to.me', maxWaiting: 5 }));
    expect(push.text).not.toContain('max_waiting');
    expect(push.missing).toEqual(['maxWaiting']);
    const overflow = { priorityPolicy: 'overflow', priorityGroups: ['a'], priorityTimeout: minute } as const;
    const grouped = terraformConsumer('S', consumerConfig({ durableName: 'C', ...overflow }));
    expect(grouped.text).not.toContain('priority_timeout');
    expect(grouped.missing).toEqual(['priorityTimeout']);
  });

  it('describes a consumer, spelling out values where the provider has its own defaults', () => {
    const { text } = terraformConsumer(
      'S',
      consumerConfig({ durableName: 'C', ackPolicy: 'explicit', ackWait: minute }),
    );
    expect(text.replace(/ +=/g, ' =')).toContain('  deliver_all = true\n  ack_wait = 60\n  max_ack_pending = 0\n');
  });
});
