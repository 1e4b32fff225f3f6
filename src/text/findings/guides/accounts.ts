import type { accountCodes } from '#domain/cluster/diagnosis/accounts/codes.ts';
import { screens } from './aids.ts';
import type { Guides } from './guide.ts';

export const accountGuides: Guides<(typeof accountCodes)[number]> = {
  accountConnections: () => [screens('clients')],
  accountLeafNodes: () => [screens('clients')],
  accountReserved: () => [screens('streams')],
  accountStreams: () => [screens('streams')],
  userJwtExpiring: () => [screens('clients')],
  userJwtExpired: () => [screens('clients')],
  signInsFailing: () => [screens('activity')],
  signInsRefused: ({ values }) => ['waited' in values ? [] : null, screens('activity')],
};
