import { deepEqual } from '#domain/base/equality.ts';
import { isInteger } from '#domain/config/schema/config.ts';
import type { Shape } from '#domain/config/schema/field.ts';
import { isRecord } from '#lib/is-record.ts';
import { formatCount } from '#text/format.ts';
import { literal } from '#text/literal.ts';
import { formatList, joinFacts, withLabel } from '#text/locale.ts';
import type { Translate } from '#ui/translate.ts';
import type { FormTexts } from './form/form-texts.ts';
import { describeBytes, describeDuration } from './form/read-back.ts';

/** Formats a configuration value for lists of differences. */
export function describeConfigValue(
  t: Translate,
  texts: FormTexts,
  field: string,
  shape: Shape,
  value: unknown,
): string {
  switch (shape.kind) {
    case 'name':
    case 'text':
    case 'subject':
    case 'time':
      return typeof value === 'string' && value !== '' ? literal(value) : t('wizard:review.empty');
    case 'subjects':
    case 'texts':
      return listed(
        t,
        list(value).map((item) => literal(String(item))),
      );
    case 'durations':
      return listed(t, list(value).filter(isInteger).map(describeDuration));
    case 'flag':
      return t(value === true ? 'wizard:review.on' : 'wizard:review.off');
    case 'count':
      return isInteger(value) ? formatCount(value) : t('wizard:review.empty');
    case 'limit':
      return isInteger(value) ? formatCount(value) : t('wizard:unlimited');
    case 'byteLimit':
      return isInteger(value) ? describeBytes(value) : t('wizard:unlimited');
    case 'duration':
      return isInteger(value) && value !== 0 ? describeDuration(value) : t('wizard:review.none');
    case 'choice':
      return texts.option(field, String(value));
    case 'entries':
      return listed(
        t,
        Object.entries(isRecord(value) ? value : {}).map(([key, text]) =>
          withLabel(literal(key), literal(String(text))),
        ),
      );
    case 'part':
      return isRecord(value) ? describePart(t, texts, shape, value) : t('wizard:review.none');
    case 'parts':
      return listed(
        t,
        list(value).map((item) => (isRecord(item) ? describePart(t, texts, shape, item) : '')),
        joinFacts,
      );
  }
}

/** Maximum entries listed. Longer lists are shown as a count. */
const maxEntriesShown = 12;

const withCommas = (items: readonly string[]) => formatList(items, 'comma');

function listed(t: Translate, items: readonly string[], join = withCommas): string {
  if (items.length === 0) return t('wizard:review.none');
  if (items.length > maxEntriesShown) return t('wizard:review.items', { count: items.length });
  return join(items);
}

function describePart(
  t: Translate,
  texts: FormTexts,
  { part, fields }: Extract<Shape, { kind: 'part' | 'parts' }>,
  value: Readonly<Record<string, unknown>>,
): string {
  return withCommas(
    Object.entries(fields)
      .filter(([key, inner]) => !deepEqual(value[key], inner.default))
      .map(([key, inner]) =>
        withLabel(texts.partLabel(part, key), describeConfigValue(t, texts, key, inner, value[key])),
      ),
  );
}

const list = (value: unknown): readonly unknown[] => (Array.isArray(value) ? value : []);
