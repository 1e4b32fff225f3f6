import type { FindingCode } from '#domain/cluster/diagnosis/codes.ts';
import { accountGuides } from './accounts.ts';
import type { Guides } from './guide.ts';
import { metaGuides } from './meta.ts';
import { repairGuides } from './repairs.ts';
import { replicaGuides } from './replicas.ts';
import { serverGuides } from './servers.ts';
import { workGuides } from './work.ts';

export const guides: Guides<FindingCode> = {
  ...serverGuides,
  ...metaGuides,
  ...replicaGuides,
  ...workGuides,
  ...accountGuides,
  ...repairGuides,
};
