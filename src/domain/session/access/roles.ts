/** The roles that the service gives to people, each with all rights of the one before it. */
export const roles = ['viewer', 'operator', 'administrator'] as const;
export type Role = (typeof roles)[number];

/** Who uses the service. A wall monitor has a role of its own, with fewer rights than a viewer. */
export interface Person {
  readonly name: string;
  readonly role: Role | 'wall';
}

const viewer = ['refresh', 'accountAccess', 'clients', 'accounts', 'listClusters', 'webhookStatus', 'metrics'] as const;
const operator = [
  ...viewer,
  ...(['planCommand', 'runCommand', 'evacuate', 'accountQuery', 'triage', 'editExpected'] as const),
  ...(['transferFiles', 'testWebhook'] as const),
] as const;
const administrator = [...operator, 'connectAccount', 'disconnectAccount', 'recording', 'manageWalls'] as const;

/** What a page can request of the service, over its socket or over HTTP. */
export type Operation = (typeof administrator)[number];

const operations: Readonly<Record<Person['role'], readonly string[]>> = { wall: [], viewer, operator, administrator };

/** The one check of a role. An operation that no role lists is nobody's. */
export function may({ role }: Person, operation: string): boolean {
  return operations[role].includes(operation);
}
