import type { accountCodes } from './accounts/codes.ts';
import type { conclaveCodes } from './conclave/codes.ts';
import type { expectedCodes } from './expected/codes.ts';
import type { metaCodes } from './meta/codes.ts';
import type { replicaCodes } from './replicas/codes.ts';
import type { serverCodes } from './servers/codes.ts';
import type { workCodes } from './work/codes.ts';

/** Every kind of finding. Each family has a folder here and a message catalogue, `findings-<family>`. */
export type FindingCode =
  | (typeof serverCodes)[number]
  | (typeof metaCodes)[number]
  | (typeof replicaCodes)[number]
  | (typeof workCodes)[number]
  | (typeof expectedCodes)[number]
  | (typeof accountCodes)[number]
  | (typeof conclaveCodes)[number];
