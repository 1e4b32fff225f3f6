import * as v from 'valibot';
import type { EvacuationRefusal, EvacuationRequest, EvacuationRun } from '../../domain/actions/evacuation/evacuation';
import { ofCluster } from '../access';
import { byKind, domain, server } from '../arguments/fields';
import { operation, topic, typed } from '../declare';

export const runsContract = {
  /** At most one row: this engine's current or most recent evacuation. */
  'watch:evacuation': topic<EvacuationRun>(ofCluster('viewer', 'read')),
  /** `null`: success. */
  evacuate: operation({
    access: ofCluster('operator'),
    args: byKind<EvacuationRequest>({
      start: { server, domain, pace: v.picklist(['paced', 'allAtOnce']) },
      pause: {},
      cancel: { server, domain },
    }),
    value: typed<EvacuationRefusal | null>(),
    audit: 'actions',
  }),
};
