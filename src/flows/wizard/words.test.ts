import { beforeAll, describe, expect, it } from 'vitest';
import { clusterName, domainName } from '#domain/base/ids.ts';
import { placementContext } from '#domain/cluster/placement/constraints.ts';
import { consumerFields } from '#domain/config/consumer/fields.ts';
import { consumerRules } from '#domain/config/consumer/rules.ts';
import { consumerTemplates } from '#domain/config/consumer/templates.ts';
import { validateConsumer } from '#domain/config/consumer/validate.ts';
import type { Shapes } from '#domain/config/schema/field.ts';
import { keyValueFields } from '#domain/config/stream/buckets.ts';
import { streamFields } from '#domain/config/stream/fields.ts';
import { streamRules } from '#domain/config/stream/rules.ts';
import { streamTemplates } from '#domain/config/stream/templates.ts';
import { validateStream } from '#domain/config/stream/validate.ts';
import { aServer } from '#testing/asset-config/cluster.ts';
import { brokenConsumer, consumerBreakages } from '#testing/asset-config/consumer-breakages.ts';
import { accountOf, consumerContext } from '#testing/asset-config/consumer-world.ts';
import { Random } from '#testing/asset-config/random.ts';
import { brokenStream } from '#testing/asset-config/random-stream.ts';
import { streamBreakages } from '#testing/asset-config/stream-breakages.ts';
import { contextOf, testbedLimits } from '#testing/asset-config/stream-world.ts';
import { englishTranslator } from '#testing/messages.ts';
import { english } from '#text/catalogues/catalogues.ts';
import type { Translate } from '#ui/translate.ts';
import { consumerFormTexts, consumerOptions } from './consumer/consumer-form-text.ts';
import { partFields } from './form/part-fields.ts';
import { streamFormTexts, streamOptions } from './stream/stream-form-text.ts';

let t: Translate;
beforeAll(async () => {
  t = await englishTranslator();
});

const names = (record: object) =>
  [...new Set(Object.keys(record).map((key) => key.replace(/_(one|other)$/, '')))].sort();

describe('wizard texts', () => {
  it.each([
    ['streams', streamFields, english['stream-fields']],
    ['consumers', consumerFields, english['consumer-fields']],
    ['buckets', keyValueFields, english['bucket-fields']],
  ])('exist for every field of %s: a label and a help line', (_, fields, texts) => {
    expect(names(texts.label)).toEqual(names(fields));
    expect(names(texts.help)).toEqual(names(fields));
  });

  it('exist for every option, with an explanation', () => {
    const choices = (fields: Shapes) =>
      Object.entries(fields).flatMap(([key, shape]) =>
        shape.kind === 'choice' ? Object.keys(shape.options).map((option) => `${key}.${option}`) : [],
      );
    expect(choices(streamFields).sort()).toEqual([...streamOptions].sort());
    expect(choices(consumerFields).sort()).toEqual([...consumerOptions].sort());
    for (const key of streamOptions) expect(t(`stream-fields:optionHelp.${key}`)).not.toContain('optionHelp');
    for (const key of consumerOptions) expect(t(`consumer-fields:optionHelp.${key}`)).not.toContain('optionHelp');
  });

  it('exist for every nested field', () => {
    expect([...new Set(partsOf(streamFields))].sort()).toEqual([...partFields].sort());
    expect(partsOf(consumerFields)).toEqual([]);
    for (const key of partFields) {
      expect(t(`stream-fields:part.${key}`)).not.toContain('part.');
      expect(t(`stream-fields:partHelp.${key}`, { open: '{{', close: '}}' })).not.toContain('partHelp');
    }
  });

  it('exist for every template, with when to use it', () => {
    expect(names(english['stream-fields'].template)).toEqual(names(streamTemplates));
    expect(names(english['stream-fields'].templateHelp)).toEqual(names(streamTemplates));
    expect(names(english['consumer-fields'].template)).toEqual(names(consumerTemplates));
    expect(names(english['consumer-fields'].templateHelp)).toEqual(names(consumerTemplates));
  });
});

function partsOf(fields: Shapes): readonly string[] {
  return Object.values(fields).flatMap((shape) =>
    shape.kind === 'part' || shape.kind === 'parts'
      ? [...Object.keys(shape.fields).map((key) => `${shape.part}.${key}`), ...partsOf(shape.fields)]
      : [],
  );
}

describe('validation messages', () => {
  it('exist for every stream and consumer rule', () => {
    expect(names(english['stream-rules'])).toEqual(names(streamRules));
    expect(names(english['consumer-rules'])).toEqual(names(consumerRules));
  });

  it('with singular and plural forms where they count something', () => {
    const backoff = (steps: number) => consumerFormTexts(t).rule('backoffLongerThanDeliveries', { steps });
    expect(backoff(1)).toBe('With 1 backoff interval, “Maximum deliveries” must be at least 1.');
    expect(backoff(4)).toBe('With 4 backoff intervals, “Maximum deliveries” must be at least 4.');
    expect(streamFormTexts(t).rule('placementUnknown', { unknown: 1 })).toContain('of 1 server is');
    expect(streamFormTexts(t).rule('placementUnknown', { unknown: 2 })).toContain('of 2 servers is');
  });

  it('with the reason why a destination is invalid as a second sentence', () => {
    expect(streamFormTexts(t).rule('transformDestination', { fault: 'noSuchWildcard', token: '$2' })).toBe(
      'The destination is invalid. “$2” refers to a wildcard that the source does not have.',
    );
  });

  const servers = ['a', 'b', 'c'].map((zone, index) =>
    aServer({ name: `n${index + 1}`, tags: [`az:${zone}`], leads: index === 0, totals: {} }),
  );
  const room = { fit: placementContext(servers), domain: domainName(''), cluster: clusterName('C1') };
  /** No placeholder is left unfilled or filled with a missing value. */
  const isWhole = (text: string) => text !== '' && !/[{}]|undefined|NaN|\[object/.test(text);

  it.each(Object.keys(streamBreakages) as (keyof typeof streamBreakages)[])(
    'are complete for a stream that violates %s',
    (rule) => {
      const texts = streamFormTexts(t);
      for (let seed = 1; seed <= 10; seed += 1) {
        const tried = brokenStream(rule, new Random(seed));
        for (const found of validateStream(tried.config, contextOf(tried, testbedLimits, room, '2.15.1'))) {
          const text = texts.rule(found.rule, found.parameters);
          // A transform's own token may contain braces.
          const own = text.replace(`“${String(found.parameters['token'])}”`, '');
          expect(isWhole(own), text).toBe(true);
        }
      }
    },
  );

  it.each(Object.keys(consumerBreakages) as (keyof typeof consumerBreakages)[])(
    'are complete for a consumer that violates %s',
    (rule) => {
      const texts = consumerFormTexts(t);
      for (let seed = 1; seed <= 10; seed += 1) {
        const tried = brokenConsumer(rule, new Random(seed));
        const context = consumerContext(tried, testbedLimits[accountOf(tried.home)], '2.15.1');
        for (const found of validateConsumer(tried.config, context)) {
          const text = texts.rule(found.rule, found.parameters);
          expect(isWhole(text), text).toBe(true);
        }
      }
    },
  );
});
