import type { FindingCode } from '../../../domain/cluster/diagnosis/codes';
import { accountGuides } from './accounts';
import type { Guides } from './guide';
import { metaGuides } from './meta';
import { repairGuides } from './repairs';
import { replicaGuides } from './replicas';
import { serverGuides } from './servers';
import { workGuides } from './work';

export const guides: Guides<FindingCode> = {
  ...serverGuides,
  ...metaGuides,
  ...replicaGuides,
  ...workGuides,
  ...accountGuides,
  ...repairGuides,
};
