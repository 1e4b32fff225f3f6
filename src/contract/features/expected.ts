import * as v from 'valibot';
import type { EditRefusal, ListEdit } from '#domain/actions/expected/edit.ts';
import type { ExpectedAsset, ExpectedStatus } from '#domain/actions/expected/rows.ts';
import { consumerKey, consumerName } from '#domain/base/ids.ts';
import { ofCluster } from '#contract/access.ts';
import { byKind, named, stream } from '#contract/arguments/fields.ts';
import { failed } from '#contract/audit-rule.ts';
import { operation, topic, typed } from '#contract/declare.ts';

const asset = { stream, consumer: v.nullable(named(consumerName)) };
const edits = { save: 'expectedSave', keep: 'expectedKeep', drop: 'expectedDrop' } as const;

export const expectedContract = {
  /** One row. */
  'watch:expectedStatus': topic<ExpectedStatus>(ofCluster('viewer', 'read')),
  /** The expected assets, and those that exist beside them. Empty without a list. */
  'watch:expectedAssets': topic<ExpectedAsset>(ofCluster('viewer', 'read')),
  /** `null`: success. */
  editExpected: operation({
    access: ofCluster('operator'),
    args: byKind<ListEdit>({ save: {}, keep: asset, drop: asset }),
    value: typed<EditRefusal | null>(),
    audit: {
      entry: (edit) => {
        const kind = edits[edit.kind];
        if (!('stream' in edit)) return { kind };
        const { stream, consumer } = edit;
        return consumer === null ? { kind, stream } : { kind, consumer: consumerKey(stream, consumer) };
      },
      end: (refusal) => (refusal === null ? {} : { outcome: failed(refusal.reason) }),
    },
  }),
};
