import { afterAll, beforeAll, expect, it } from 'vitest';
import { isAtLeast } from '#scripts/cluster/version.ts';
import { describeLines } from '#scripts/nats-server/describe-lines.ts';
import { olderLines } from '#scripts/nats-server/lines.ts';
import { newestLine } from '#scripts/nats-server/lines.ts';
import { isVerify } from '#scripts/test/suite.ts';
import { startConfigTestbed, type ConfigTestbed, type JetStreamApiResult } from '#testing/asset-config/cluster.ts';
import { Random } from '#testing/asset-config/random.ts';
import { anyStream, brokenStream } from '#testing/asset-config/random-stream.ts';
import { blamedStreamFields } from '#testing/asset-config/stream-blame.ts';
import { streamBreakages } from '#testing/asset-config/stream-breakages.ts';
import {
  accountNames,
  contextOf,
  testbedStreams,
  type StreamCase,
  type TestbedAccount,
} from '#testing/asset-config/stream-world.ts';
import { parseVersion } from '#domain/base/version.ts';
import { jsonText } from '#domain/config/schema/json-text.ts';
import { unsupportedFields } from '#domain/config/schema/release.ts';
import type { Limits, PlacementScope } from './context.ts';
import { streamFields, type StreamConfig } from './fields.ts';
import type { StreamProblem } from './rules.ts';
import { isRefused, validateStream } from './validate.ts';
import { streamRequest } from './wire.ts';

/** How often each rule is violated, and how many streams with mixed settings are tried. */
const times = isVerify ? 3 : 1;
const mixed = isVerify ? 600 : 60;

const rules = Object.keys(streamBreakages) as (keyof typeof streamBreakages)[];
const seeded = (seed: number) => new Random(seed * 7_919 + 1);
const all: readonly StreamCase[] = [
  ...rules.flatMap((rule, index) =>
    Array.from({ length: times }, (_, turn) => brokenStream(rule, seeded(index * 10 + turn))),
  ),
  ...Array.from({ length: mixed }, (_, index) => anyStream(seeded(10_000 + index))),
];

/** Rules that the console enforces although the server accepts the request, each with its reason. */
const stricter: Readonly<Partial<Record<StreamProblem['rule'], string>>> = {
  firstSeqRaised: 'the server purges the stream when it next restarts',
  filterInvalid:
    'the meta leader takes it; who is to hold the stream refuses it, on a busy machine now and then too late',
};

describeLines(...olderLines)('stream validation agrees with nats-server %s', (line) => {
  const known = parseVersion(`${line}.0`);
  const isKnown = (config: StreamConfig | null) => unsupportedFields(streamFields, config, known).length === 0;
  // Fields that a release line does not know are dropped or rejected by name. See the round-trip test.
  const tries = all.filter(({ config, before }) => isKnown(config) && isKnown(before));
  let world: ConfigTestbed;
  let limits: Readonly<Record<TestbedAccount, Limits>>;
  let room: PlacementScope;
  const results: { tried: StreamCase; errors: readonly StreamProblem[]; answer: JetStreamApiResult }[] = [];

  beforeAll(async () => {
    world = await startConfigTestbed(line);
    for (const account of accountNames) for (const config of testbedStreams[account]) await create(account, config);
    limits = await world.limits();
    room = await world.room();
    for (const tried of tries) {
      const problems = validateStream(tried.config, contextOf(tried, limits, room, world.cluster.version));
      const errors = problems.filter(({ severity }) => severity === 'error');
      // 2.9 enforces few of these rules and never responds to some violations.
      if (line === '2.9' && errors.length > 0) continue;
      results.push({ tried, errors, answer: await attempt(tried) });
    }
  }, 300_000);
  afterAll(() => world.cluster.dispose());

  async function create(account: TestbedAccount, config: StreamConfig): Promise<void> {
    await world.make(account, 'STREAM', config.name, streamRequest({ ...config, sealed: false }));
    if (config.sealed) await world.must(account, `STREAM.UPDATE.${config.name}`, streamRequest(config));
  }

  async function attempt({ account, config, before, consumer }: StreamCase): Promise<JetStreamApiResult> {
    // A name that is not a valid subject token is sent only in the body, where the server validates it too.
    const token = /^[^\s.*>]+$/.test(config.name) ? config.name : 'X';
    if (before === null) {
      const answer = await world.api(account, `STREAM.CREATE.${token}`, streamRequest(config));
      if (answer.error === null) await world.remove(account, 'STREAM', config.name);
      return answer;
    }
    const made = await world.api(account, `STREAM.CREATE.${before.name}`, streamRequest({ ...before, sealed: false }));
    if (made.error !== null) return made;
    await world.untilListed(account, 'STREAM', before.name);
    if (before.sealed) await world.must(account, `STREAM.UPDATE.${before.name}`, streamRequest(before));
    if (consumer !== null) {
      const settings = { ack_policy: 'explicit', max_ack_pending: consumer.maxAckPending, durable_name: consumer.name };
      const request = { stream_name: before.name, config: settings };
      await world.make(account, 'CONSUMER', `${before.name}.${consumer.name}`, request);
    }
    const answer = await world.api(account, `STREAM.UPDATE.${before.name}`, streamRequest(config));
    await world.remove(account, 'STREAM', before.name);
    return answer;
  }

  /** One line per disagreement. */
  const reported = ({ tried, errors, answer: { error } }: (typeof results)[number]) =>
    [
      `said: ${errors.map(({ rule, fields, code }) => `${rule} (${fields.join(', ')}) ${code}`).join('; ') || 'valid'}`,
      `server: ${error === null ? 'taken' : `${error.code} ${error.text}`}`,
      tried.account,
      jsonText(streamRequest(tried.config)),
      tried.before === null ? 'created' : `was ${jsonText(streamRequest(tried.before))}`,
    ]
      .join(' | ')
      .replace(/\s*\n\s*/g, ' ');

  it('the server accepts every configuration judged valid', () => {
    const refused = results.filter(({ errors, answer }) => errors.length === 0 && answer.error !== null);
    expect(refused.map(reported)).toEqual([]);
  });

  // Invalid configurations are not sent to 2.9.
  it.skipIf(line === '2.9')('the server accepts at most one in fifty judged invalid, each for a known reason', () => {
    const taken = results.filter(({ errors, answer }) => errors.length > 0 && answer.error === null);
    // 2.10 accepts a source that is not a valid subject and transforms nothing.
    const isKnown = (rule: StreamProblem['rule']) =>
      rule in stricter || (rule === 'transformSource' && !isAtLeast(line, 2, 11));
    const unexplained = taken.filter(({ errors }) => !errors.some(({ rule }) => isKnown(rule)));
    expect(unexplained.map(reported)).toEqual([]);
    expect(taken.length).toBeLessThanOrEqual(results.length / 50);
  });

  // Before 2.12 the same errors have different messages and codes.
  it.skipIf(!isAtLeast(line, 2, 12))("the field and code match the server's error", () => {
    const wrong = results.filter(({ errors, answer: { error } }) => {
      if (error === null || errors.length === 0) return false;
      const blamed = blamedStreamFields(error.text) ?? [];
      return !errors.some(
        ({ code, fields }) =>
          code === error.code && fields.some((path) => blamed.some((field) => path.split('.')[0] === field)),
      );
    });
    expect(wrong.map(reported)).toEqual([]);
  });

  // Older release lines skip the rules for features they lack.
  it.skipIf(line !== newestLine)(
    'each rule was violated in isolation, and at least two in five cases were invalid',
    () => {
      const invalid = results.filter(({ errors }) => isRefused(errors));
      expect(invalid.length / results.length).toBeGreaterThanOrEqual(0.4);
      rules.forEach((rule, index) => {
        for (const { errors } of results.slice(index * times, (index + 1) * times))
          expect([...new Set(errors.map((error) => error.rule))]).toEqual([rule]);
      });
      console.log(`streams: ${results.length} tried, ${invalid.length} called invalid`);
    },
  );
});
