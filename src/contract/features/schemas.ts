import * as v from 'valibot';
import {
  maxRuleLength,
  type ProtobufSchemas,
  maxDescriptorsLength,
  type TypeRule,
  maxTypeRules,
  type SchemasSaved,
} from '#domain/messages/protobuf/schemas.ts';
import { ofAccount } from '#contract/access.ts';
import { account, list, shape, upTo } from '#contract/arguments/fields.ts';
import { failed } from '#contract/audit-rule.ts';
import { operation, typed } from '#contract/declare.ts';

const ruleText = v.pipe(v.string(), v.maxLength(maxRuleLength));

export const schemasContract = {
  /** `null`: the store cannot be read now. */
  readSchemas: operation({
    access: ofAccount('operator', 'messages', 'publish', 'subscribe', 'request'),
    args: account,
    value: typed<ProtobufSchemas | null>(),
    audit: 'readsOnly',
  }),
  /** Replaces the schemas that have this revision. */
  saveSchemas: operation({
    access: ofAccount('operator', 'publish'),
    args: v.object({
      account,
      revision: upTo(Number.MAX_SAFE_INTEGER - 1),
      descriptors: v.pipe(v.string(), v.maxLength(maxDescriptorsLength), v.regex(/^[\w+/=]*$/)),
      rules: list(
        shape<TypeRule>({ by: v.picklist(['subject', 'header']), match: ruleText, type: ruleText }),
        maxTypeRules,
      ),
    }),
    value: typed<SchemasSaved>(),
    audit: {
      entry: (saved) => ({ kind: 'schemasSave', name: saved.account }),
      end: (outcome) => (outcome === 'saved' ? {} : { outcome: failed(outcome) }),
    },
    tenant: { rate: 'changes' },
  }),
};
