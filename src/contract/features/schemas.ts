import * as v from 'valibot';
import {
  maxRuleLength,
  type ProtobufSchemas,
  maxDescriptorsLength,
  type TypeRule,
  maxTypeRules,
  type SchemasSaved,
} from '../../domain/messages/protobuf/schemas';
import { ofAccount } from '../access';
import { account, list, shape, upTo } from '../arguments/fields';
import { failed } from '../audit-rule';
import { operation, typed } from '../declare';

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
