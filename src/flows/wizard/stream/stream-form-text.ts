import { streamFields, type StreamField } from '#domain/config/stream/fields.ts';
import { streamRules, type StreamRule } from '#domain/config/stream/rules.ts';
import { joinSentences } from '#text/locale.ts';
import type { Translate } from '#ui/translate.ts';
import type { FormTexts } from '#flows/wizard/form/form-texts.ts';
import { formatRuleParameters } from '#flows/wizard/form/parameter-text.ts';
import { partField } from '#flows/wizard/form/part-fields.ts';

/** Form texts for all stream fields and rules. */
export function streamFormTexts(t: Translate): FormTexts {
  return {
    label: (field) => (isField(field) ? t(`stream-fields:label.${field}`) : field),
    help: (field) => (isField(field) ? t(`stream-fields:help.${field}`) : ''),
    option: (field, value) => {
      const key = optionOf(field, value);
      return key === undefined ? value : t(`stream-fields:option.${key}`);
    },
    optionHelp: (field, value) => {
      const key = optionOf(field, value);
      return key === undefined ? '' : t(`stream-fields:optionHelp.${key}`);
    },
    partLabel: (part, field) => {
      const key = partField(part, field);
      return key === undefined ? field : t(`stream-fields:part.${key}`);
    },
    partHelp: (part, field) => {
      const key = partField(part, field);
      return key === undefined ? '' : t(`stream-fields:partHelp.${key}`, braces);
    },
    rule: (rule, parameters) => {
      if (!isRule(rule)) return rule;
      const values = formatRuleParameters(parameters, inBytes.has(rule), parameters['unknown']);
      const fault = transformFaults.find((known) => known === parameters['fault']);
      return joinSentences([
        t(`stream-rules:${rule}`, values),
        fault === undefined ? '' : t(`stream-fields:transformFault.${fault}`, values),
      ]);
    },
  };
}

/** Why a destination subject is invalid. Each reason is a sentence that follows the rule's own. */
const transformFaults = [
  'badDestination',
  'unknownFunction',
  'badArguments',
  'noSuchWildcard',
  'wildcardsDiffer',
] as const;

/** Subject transforms use the same braces as message placeholders. */
const braces = { open: '{{', close: '}}' };

/** Every option of every choice field. A test checks them against the catalogue. */
export const streamOptions = [
  'retention.limits',
  'retention.interest',
  'retention.workqueue',
  'storage.file',
  'storage.memory',
  'discard.old',
  'discard.new',
  'compression.none',
  'compression.s2',
  'persistMode.default',
  'persistMode.async',
] as const;

const optionOf = (field: string, value: string) => streamOptions.find((known) => known === `${field}.${value}`);

/** Rules whose numbers are byte counts. */
const inBytes: ReadonlySet<StreamRule> = new Set<StreamRule>([
  'accountMiscounted',
  'accountStorage',
  'accountMemory',
  'accountStreamBytes',
  'metaLeaderStorage',
  'metaLeaderMemory',
  'mirrorMessageSize',
  'sourceMessageSize',
]);

function isField(field: string): field is StreamField {
  return Object.hasOwn(streamFields, field);
}

function isRule(rule: string): rule is StreamRule {
  return Object.hasOwn(streamRules, rule);
}
