import { keyValueFields, maxKeyHistory, type BucketRule } from '#domain/config/stream/buckets.ts';
import type { Translate } from '#ui/translate.ts';
import type { FormTexts } from '#flows/wizard/form/form-texts.ts';
import { streamFormTexts } from '#flows/wizard/stream/stream-form-text.ts';

type BucketField = keyof typeof keyValueFields;

/** Form texts for buckets. Server-side errors use the texts of the backing stream. */
export function bucketFormTexts(t: Translate): FormTexts {
  const ofStream = streamFormTexts(t);
  return {
    ...ofStream,
    label: (field) => (isField(field) ? t(`bucket-fields:label.${field}`) : field),
    help: (field) => (isField(field) ? t(`bucket-fields:help.${field}`) : ''),
    rule: (rule, parameters) =>
      isRule(rule) ? t(`bucket-fields:rule.${rule}`, { most: maxKeyHistory }) : ofStream.rule(rule, parameters),
  };
}

function isField(field: string): field is BucketField {
  return Object.hasOwn(keyValueFields, field);
}

function isRule(rule: string): rule is BucketRule {
  return rule === 'bucketName' || rule === 'historyRange';
}
