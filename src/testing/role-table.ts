import { readFileSync } from 'node:fs';
import { contract, isDeclared } from '#contract/contract.ts';
import type { Person, Rights } from '#domain/session/access/roles.ts';

/** The tables of `docs/reference/roles.md`, so that tests compare the product with its manual. */

export const tableRoles = ['wall', 'viewer', 'operator', 'administrator'] as const;

export interface DocumentedOperation {
  readonly operation: string;
  readonly roles: readonly Person['role'][];
  readonly byTenant: boolean;
  readonly scopes: readonly string[];
}

const manual = readFileSync(new URL('../../docs/reference/roles.md', import.meta.url), 'utf8');
const namesIn = (cell = '') => [...cell.matchAll(/`([^`]+)`/g)].map(([, name = '']) => name);

function rowsUnder(heading: string): readonly (readonly string[])[] {
  const section = manual.split('\n## ').find((text) => text.startsWith(heading)) ?? '';
  const lines = section.split('\n').filter((line) => line.startsWith('| '));
  return lines.slice(2).map((line) => line.slice(2, -2).split(' | '));
}

export function documentedOperations(): readonly DocumentedOperation[] {
  return rowsUnder('Operations').flatMap(([, names, lowestRole, tenant, scopes]) => {
    const lowest = tableRoles.findIndex((role) => role === lowestRole?.toLowerCase());
    const roles = lowest === -1 ? [] : tableRoles.slice(lowest);
    const narrowed = { byTenant: tenant === 'Yes', scopes: namesIn(scopes) };
    return namesIn(names).map((operation) => ({ operation, roles, ...narrowed }));
  });
}

/** Each kind of action or job, as if it were an operation of its own. */
export function documentedKinds(what: 'action' | 'job'): readonly DocumentedOperation[] {
  const roles = ['operator', 'administrator'] as const;
  return rowsUnder('Actions and jobs').flatMap(([scope, actions, jobs]) => {
    const narrowed = { byTenant: scope !== 'None', scopes: namesIn(scope) };
    return namesIn(what === 'action' ? actions : jobs).map((operation) => ({ operation, roles, ...narrowed }));
  });
}

export function manualAllows({ role, account, scopes }: Rights, row: DocumentedOperation): boolean {
  const isInScope = scopes?.some((scope) => row.scopes.includes(scope)) ?? true;
  return row.roles.includes(role) && (account === undefined || row.byTenant) && isInScope;
}

export const operations = Object.keys(contract).filter(isDeclared);
