import { afterAll, beforeAll, expect, it } from 'vitest';
import { isAtLeast } from '../../../../scripts/cluster/version.mjs';
import { describeLines } from '../../../../scripts/nats-server/describe-lines.mjs';
import { newestLine, type Line } from '../../../../scripts/nats-server/lines.mjs';
import { startConfigTestbed, type ConfigTestbed, type JetStreamApiResult } from '../../../testing/asset-config/cluster';
import { blamedConsumerFields } from '../../../testing/asset-config/consumer-blame';
import { brokenConsumer, consumerBreakages } from '../../../testing/asset-config/consumer-breakages';
import {
  accountOf,
  consumerContext,
  hostStreamNames,
  hostStreams,
  type ConsumerCase,
  type HostStreamName,
} from '../../../testing/asset-config/consumer-world';
import { Random } from '../../../testing/asset-config/random';
import { anyConsumer } from '../../../testing/asset-config/random-consumer';
import type { TestbedAccount } from '../../../testing/asset-config/stream-world';
import { parseVersion } from '../../base/version';
import { jsonText } from '../schema/json-text';
import { unsupportedFields } from '../schema/release';
import type { Limits } from '../stream/context';
import { isRefused } from '../stream/validate';
import { streamRequest } from '../stream/wire';
import { consumerFields, nameOfConsumer, type ConsumerConfig } from './fields';
import type { ConsumerProblem } from './rules';
import { validateConsumer } from './validate';
import { consumerRequest, consumerSettings } from './wire';

const full = Boolean(process.env['CONCLAVE_FULL']);
/** Each rule is broken so often, and so many consumers of mixed settings are tried. */
const times = full ? 3 : 1;
const mixed = full ? 400 : 60;

const rules = Object.keys(consumerBreakages) as (keyof typeof consumerBreakages)[];
const seeded = (seed: number) => new Random(seed * 7_919 + 2);
const all: readonly ConsumerCase[] = [
  ...rules.flatMap((rule, index) =>
    Array.from({ length: times }, (_, turn) => brokenConsumer(rule, seeded(index * 10 + turn))),
  ),
  ...Array.from({ length: mixed }, (_, index) => anyConsumer(seeded(10_000 + index))),
];

/** Refused from 2.12 on. Older servers take it, and it means nothing there. */
const refusedLater: readonly ConsumerProblem['rule'][] = [
  'ackWaitNegative',
  'backoffNegative',
  'priorityGroupsWithoutPolicy',
  'priorityTimeoutWithoutPolicy',
];

/** Whether the console is stricter than that line on purpose. Before 2.14 another storage is taken, and not used. */
function isStricter({ rule, fields }: ConsumerProblem, line: Line): boolean {
  if (!isAtLeast(line, 2, 12) && refusedLater.includes(rule)) return true;
  return !isAtLeast(line, 2, 14) && rule === 'fieldChanged' && fields.join() === 'memoryStorage';
}

describeLines('2.11')('what is said of a consumer before it is sent agrees with a server of %s', (line) => {
  const known = parseVersion(`${line}.0`);
  const isKnown = (config: ConsumerConfig | null) => unsupportedFields(consumerFields, config, known).length === 0;
  // What a line does not know is dropped or refused by its name: see the round trip.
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
      let answer = await attempt(tried);
      // When busy, 2.11 takes once in a while for a work queue what it refuses otherwise: one refusal shows the rule.
      for (let again = 0; again < 3 && errors.length > 0 && answer.error === null; again += 1)
        answer = await attempt(tried);
      results.push({ tried, errors, answer });
    }
  }, 300_000);
  afterAll(() => world.cluster.dispose());

  async function create(home: HostStreamName, config: ConsumerConfig): Promise<void> {
    const place = `${home}.${nameOfConsumer(config)}`;
    await world.make(accountOf(home), 'CONSUMER', place, consumerRequest(home, config, 'create'));
  }

  async function attempt({ home, config, before }: ConsumerCase): Promise<JetStreamApiResult> {
    if (before !== null) await create(home, before);
    // What is no token of a subject is sent in the body alone, where the server looks at it as well.
    const name = nameOfConsumer(config);
    const token = /^[^\s.*>]+$/.test(name) ? name : 'X';
    // An ephemeral consumer without a name has no token of its own.
    const place = name === '' ? `CONSUMER.CREATE.${home}` : `CONSUMER.CREATE.${home}.${token}`;
    const request = consumerRequest(home, config, before === null ? 'create' : 'update');
    const answer = await world.api(accountOf(home), place, request);
    const made = before === null ? (answer.error === null ? name : null) : nameOfConsumer(before);
    if (made !== null) await world.remove(accountOf(home), 'CONSUMER', `${home}.${made}`);
    return answer;
  }

  /** One line for each disagreement. */
  const told = ({ tried, errors, answer: { error } }: (typeof results)[number]) =>
    [
      `said: ${errors.map(({ rule, fields, code }) => `${rule} (${fields.join(', ')}) ${code}`).join('; ') || 'valid'}`,
      `server: ${error === null ? 'taken' : `${error.code} ${error.text}`}`,
      tried.home,
      jsonText(consumerSettings(tried.config)),
      tried.before === null ? 'created' : `was ${jsonText(consumerSettings(tried.before))}`,
    ]
      .join(' | ')
      .replace(/\s*\n\s*/g, ' ');

  it('none that is called valid is refused', () => {
    const refused = results.filter(({ errors, answer }) => errors.length === 0 && answer.error !== null);
    expect(refused.map(told)).toEqual([]);
  });

  // 2.9 knows few of these rules.
  it.skipIf(line === '2.9')('none that is called invalid is taken', () => {
    const taken = results.filter(
      ({ errors, answer }) => errors.some((error) => !isStricter(error, line)) && answer.error === null,
    );
    expect(taken.map(told)).toEqual([]);
  });

  // Below 2.12 other words and codes tell of the same.
  it.skipIf(!isAtLeast(line, 2, 12))('the field and the code are those that the server speaks of', () => {
    const wrong = results.filter(({ errors, answer: { error } }) => {
      if (error === null || errors.length === 0) return false;
      const blamed = blamedConsumerFields(error.text) ?? [];
      return !errors.some(
        ({ code, fields }) =>
          code === error.code && fields.some((path) => blamed.some((field) => path.split('.')[0] === field)),
      );
    });
    expect(wrong.map(told)).toEqual([]);
  });

  // On older lines without the rules of what they do not know.
  it.skipIf(line !== newestLine)('each rule was broken alone, and at least two in five were invalid', () => {
    const invalid = results.filter(({ errors }) => isRefused(errors));
    expect(invalid.length / results.length).toBeGreaterThanOrEqual(0.4);
    rules.forEach((rule, index) => {
      for (const { errors } of results.slice(index * times, (index + 1) * times))
        expect([...new Set(errors.map((error) => error.rule))]).toEqual([rule]);
    });
    console.log(`consumers: ${results.length} tried, ${invalid.length} called invalid`);
  });
});
