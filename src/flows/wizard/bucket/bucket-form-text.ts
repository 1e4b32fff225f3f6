import { keyValueFields, maxKeyHistory, type BucketRule } from '../../../domain/config/stream/buckets';
import type { Translate } from '../../../ui/translate';
import type { FormTexts } from '../form/form-texts';
import { streamFormTexts } from '../stream/stream-form-text';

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
