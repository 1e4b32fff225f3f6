import type { accountCodes } from './accounts/codes';
import type { conclaveCodes } from './conclave/codes';
import type { expectedCodes } from './expected/codes';
import type { metaCodes } from './meta/codes';
import type { replicaCodes } from './replicas/codes';
import type { serverCodes } from './servers/codes';
import type { workCodes } from './work/codes';

/** Every kind of finding. Each family has a folder here and a message catalogue, `findings-<family>`. */
export type FindingCode =
  | (typeof serverCodes)[number]
  | (typeof metaCodes)[number]
  | (typeof replicaCodes)[number]
  | (typeof workCodes)[number]
  | (typeof expectedCodes)[number]
  | (typeof accountCodes)[number]
  | (typeof conclaveCodes)[number];
