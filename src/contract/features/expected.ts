import * as v from 'valibot';
import type { EditRefusal, ListEdit } from '../../domain/actions/expected/edit';
import type { ExpectedAsset, ExpectedStatus } from '../../domain/actions/expected/rows';
import { consumerKey, consumerName } from '../../domain/base/ids';
import { ofCluster } from '../access';
import { byKind, named, stream } from '../arguments/fields';
import { failed } from '../audit-rule';
import { operation, topic, typed } from '../declare';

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
