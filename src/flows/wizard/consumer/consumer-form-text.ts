import { consumerFields, type ConsumerField } from '#domain/config/consumer/fields.ts';
import { consumerRules, type ConsumerRule } from '#domain/config/consumer/rules.ts';
import type { Translate } from '#ui/translate.ts';
import type { FormTexts } from '#flows/wizard/form/form-texts.ts';
import { formatRuleParameters } from '#flows/wizard/form/parameter-text.ts';

/** Form texts for all consumer fields and rules. Consumers have no nested fields. */
export function consumerFormTexts(t: Translate): FormTexts {
  return {
    label: (field) => (isField(field) ? t(`consumer-fields:label.${field}`) : field),
    help: (field) => (isField(field) ? t(`consumer-fields:help.${field}`) : ''),
    option: (field, value) => {
      const key = optionOf(field, value);
      return key === undefined ? value : t(`consumer-fields:option.${key}`);
    },
    optionHelp: (field, value) => {
      const key = optionOf(field, value);
      return key === undefined ? '' : t(`consumer-fields:optionHelp.${key}`);
    },
    partLabel: (_, field) => field,
    partHelp: () => '',
    rule: (rule, parameters) =>
      isRule(rule) ? t(`consumer-rules:${rule}`, formatRuleParameters(parameters, false, parameters['steps'])) : rule,
  };
}

/** Every option of every choice field. A test checks them against the catalogue. */
export const consumerOptions = [
  'deliverPolicy.all',
  'deliverPolicy.last',
  'deliverPolicy.new',
  'deliverPolicy.by_start_sequence',
  'deliverPolicy.by_start_time',
  'deliverPolicy.last_per_subject',
  'replayPolicy.instant',
  'replayPolicy.original',
  'ackPolicy.none',
  'ackPolicy.all',
  'ackPolicy.explicit',
  'ackPolicy.flow_control',
  'priorityPolicy.none',
  'priorityPolicy.overflow',
  'priorityPolicy.pinned_client',
  'priorityPolicy.prioritized',
] as const;

const optionOf = (field: string, value: string) => consumerOptions.find((known) => known === `${field}.${value}`);

function isField(field: string): field is ConsumerField {
  return Object.hasOwn(consumerFields, field);
}

function isRule(rule: string): rule is ConsumerRule {
  return Object.hasOwn(consumerRules, rule);
}
