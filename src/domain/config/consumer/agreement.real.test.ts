import { afterAll, beforeAll, expect, it } from 'vitest';
import { isAtLeast } from '#scripts/cluster/version.ts';
import { describeLines } from '#scripts/nats-server/describe-lines.ts';
import { olderLines } from '#scripts/nats-server/lines.ts';
import { newestLine, type Line } from '#scripts/nats-server/lines.ts';
import { isVerify } from '#scripts/test/suite.ts';
import { startConfigTestbed, type ConfigTestbed, type JetStreamApiResult } from '#testing/asset-config/cluster.ts';
import { blamedConsumerFields } from '#testing/asset-config/consumer-blame.ts';
import { brokenConsumer, consumerBreakages } from '#testing/asset-config/consumer-breakages.ts';
import {
  accountOf,
  consumerContext,
  hostStreamNames,
  hostStreams,
  type ConsumerCase,
  type HostStreamName,
} from '#testing/asset-config/consumer-world.ts';
import { Random } from '#testing/asset-config/random.ts';
import { anyConsumer } from '#testing/asset-config/random-consumer.ts';
import type { TestbedAccount } from '#testing/asset-config/stream-world.ts';
import { parseVersion } from '#domain/base/version.ts';
import { jsonText } from '#domain/config/schema/json-text.ts';
import { unsupportedFields } from '#domain/config/schema/release.ts';
import type { Limits } from '#domain/config/stream/context.ts';
import { isRefused } from '#domain/config/stream/validate.ts';
import { streamRequest } from '#domain/config/stream/wire.ts';
import { consumerFields, nameOfConsumer, type ConsumerConfig } from './fields.ts';
import type { ConsumerProblem } from './rules.ts';
import { validateConsumer } from './validate.ts';
import { consumerRequest, consumerSettings } from './wire.ts';

/** How often each rule is violated, and how many consumers with mixed settings are tried. */
const times = isVerify ? 3 : 1;
const mixed = isVerify ? 400 : 60;

const rules = Object.keys(consumerBreakages) as (keyof typeof consumerBreakages)[];
const seeded = (seed: number) => new Random(seed * 7_919 + 2);
const all: readonly ConsumerCase[] = [
  ...rules.flatMap((rule, index) =>
    Array.from({ length: times }, (_, turn) => brokenConsumer(rule, seeded(index * 10 + turn))),
  ),
  ...Array.from({ length: mixed }, (_, index) => anyConsumer(seeded(10_000 + index))),
];

/** Rejected from 2.12 on. Older servers accept these settings and ignore them. */
const refusedLater: readonly ConsumerProblem['rule'][] = [
  'ackWaitNegative',
  'backoffNegative',
  'priorityGroupsWithoutPolicy',
  'priorityTimeoutWithoutPolicy',
];

/**
 * Whether the console is deliberately stricter than this release line. Before 2.14 a storage change is accepted but not
 * applied.
 */
function isStricter({ rule, fields }: ConsumerProblem, line: Line): boolean {
  if (rule === 'filterChangeLosesMessages') return true;
  if (!isAtLeast(line, 2, 12) && refusedLater.includes(rule)) return true;
  return !isAtLeast(line, 2, 14) && rule === 'fieldChanged' && fields.join() === 'memoryStorage';
}

describeLines(...olderLines)('consumer validation agrees with nats-server %s', (line) => {
  const known = parseVersion(`${line}.0`);
  const isKnown = (config: ConsumerConfig | null) => unsupportedFields(consumerFields, config, known).length === 0;
  // Fields that a release line does not know are dropped or rejected by name. See the round-trip test.
  const tries = all.filter(({ config, before }) => isKnown(config) && isKnown(before));
  let world: ConfigTestbed;
  let limits: Readonly<Record<TestbedAccount, Limits>>;
  const results: { tried: ConsumerCase; errors: readonly ConsumerProblem[]; answer: JetStreamApiResult }[] = [];

  beforeAll(async () => {
    world = await startConfigTestbed(line);
    for (const home of hostStreamNames) {
      const { stream, consumers } = hostStreams[home];
      await world.make(accountOf(home), 'STREAM', stream.name, streamRequest(stream));
      for (const config of consumers) await create(home, config);
    }
    limits = await world.limits();
    for (const tried of tries) {
      const problems = validateConsumer(
        tried.config,
        consumerContext(tried, limits[accountOf(tried.home)], world.cluster.version),
      );
      const errors = problems.filter(({ severity }) => severity === 'error');
      results.push({ tried, errors, answer: await attempt(tried) });
    }
  }, 300_000);
  afterAll(() => world.cluster.dispose());

  async function create(home: HostStreamName, config: ConsumerConfig): Promise<void> {
    const place = `${home}.${nameOfConsumer(config)}`;
    await world.make(accountOf(home), 'CONSUMER', place, consumerRequest(home, config, 'create'));
  }

  async function attempt({ home, config, before }: ConsumerCase): Promise<JetStreamApiResult> {
    if (before !== null) await create(home, before);
    // A name that is not a valid subject token is sent only in the body, where the server validates it too.
    const name = nameOfConsumer(config);
    const token = /^[^\s.*>]+$/.test(name) ? name : 'X';
    // An unnamed ephemeral consumer has no name token.
    const place = name === '' ? `CONSUMER.CREATE.${home}` : `CONSUMER.CREATE.${home}.${token}`;
    const request = consumerRequest(home, config, before === null ? 'create' : 'update');
    const answer = await world.api(accountOf(home), place, request);
    const made = before === null ? (answer.error === null ? name : null) : nameOfConsumer(before);
    if (made !== null) await world.remove(accountOf(home), 'CONSUMER', `${home}.${made}`);
    return answer;
  }

  /** One line per disagreement. */
  const reported = ({ tried, errors, answer: { error } }: (typeof results)[number]) =>
    [
      `said: ${errors.map(({ rule, fields, code }) => `${rule} (${fields.join(', ')}) ${code}`).join('; ') || 'valid'}`,
      `server: ${error === null ? 'taken' : `${error.code} ${error.text}`}`,
      tried.home,
      jsonText(consumerSettings(tried.config)),
      tried.before === null ? 'created' : `was ${jsonText(consumerSettings(tried.before))}`,
    ]
      .join(' | ')
      .replace(/\s*\n\s*/g, ' ');

  it('the server accepts every configuration judged valid', () => {
    const refused = results.filter(({ errors, answer }) => errors.length === 0 && answer.error !== null);
    expect(refused.map(reported)).toEqual([]);
  });

  // 2.9 enforces few of these rules.
  it.skipIf(line === '2.9')('the server rejects every configuration judged invalid', () => {
    const taken = results.filter(
      ({ errors, answer }) => errors.some((error) => !isStricter(error, line)) && answer.error === null,
    );
    expect(taken.map(reported)).toEqual([]);
  });

  // Before 2.12 the same errors have different messages and codes.
  it.skipIf(!isAtLeast(line, 2, 12))("the field and code match the server's error", () => {
    const wrong = results.filter(({ errors, answer: { error } }) => {
      if (error === null || errors.length === 0) return false;
      const blamed = blamedConsumerFields(error.text) ?? [];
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
      console.log(`consumers: ${results.length} tried, ${invalid.length} called invalid`);
    },
  );
});
