import type { AccountQueryError } from '#domain/account/queries.ts';
import type { Need } from '#domain/session/access/grants.ts';
import { roles, type Rights, type Role } from '#domain/session/access/roles.ts';
import { isRecord } from '#lib/is-record.ts';
import type { Result } from '#lib/result.ts';
import { allows, type AccessRule } from './access.ts';
import type { OperationRule, Typed } from './declare.ts';
import { accountAccessContract } from './features/account-access.ts';
import { actionsContract } from './features/actions.ts';
import { bucketsContract } from './features/buckets.ts';
import { clusterContract } from './features/cluster.ts';
import { configurationsContract } from './features/configurations.ts';
import { diagnosisContract } from './features/diagnosis.ts';
import { expectedContract } from './features/expected.ts';
import { failuresContract } from './features/failures.ts';
import { handoversContract } from './features/handovers.ts';
import { historyContract } from './features/history.ts';
import { jobsContract } from './features/jobs.ts';
import { liveSubjectsContract } from './features/live-subjects.ts';
import { messagesContract } from './features/messages.ts';
import { publishingContract } from './features/publishing.ts';
import { restoreContract } from './features/restore.ts';
import { routesContract } from './features/routes.ts';
import { runsContract } from './features/runs.ts';
import { schemasContract } from './features/schemas.ts';
import { signInContract } from './features/sign-in.ts';
import { streamingContract } from './features/streaming.ts';
import { usageContract } from './features/usage.ts';

/**
 * All that a page can ask: operations, account queries (`query:`), topics (`watch:`) and HTTP routes. The types of both
 * sides, the service's guard, the audit log and the engine's dispatch follow from it.
 */
export const contract = {
  ...accountAccessContract,
  ...actionsContract,
  ...bucketsContract,
  ...clusterContract,
  ...configurationsContract,
  ...diagnosisContract,
  ...expectedContract,
  ...failuresContract,
  ...handoversContract,
  ...historyContract,
  ...jobsContract,
  ...liveSubjectsContract,
  ...messagesContract,
  ...publishingContract,
  ...restoreContract,
  ...routesContract,
  ...runsContract,
  ...schemasContract,
  ...signInContract,
  ...streamingContract,
  ...usageContract,
};

type Contract = typeof contract;
export type Operation = keyof Contract;

type Signature<Rule> =
  Rule extends OperationRule<infer Args, infer Value> ? { readonly args: Args; readonly value: Value } : never;
type PlainName<Name extends Operation> = Name extends `query:${string}`
  ? never
  : Contract[Name] extends { readonly args: unknown }
    ? Name
    : never;

/** The row type of each topic. */
export type Topics = {
  readonly [Name in Operation as Name extends `watch:${infer Topic}` ? Topic : never]: Contract[Name] extends {
    readonly row: Typed<infer Row>;
  }
    ? Row
    : never;
};
export type TopicName = keyof Topics;

/** They read or write an account's contents, over its own connection or under its prefix. None changes a configuration. */
export type AccountQueries = {
  readonly [Name in Operation as Name extends `query:${infer Query}` ? Query : never]: Signature<Contract[Name]>;
};
export type AccountQueryName = keyof AccountQueries;

export interface AccountQueryRequest {
  readonly name: AccountQueryName;
  readonly args: unknown;
}

/** The arguments and the result of each request. All account queries travel as one, and share their failures. */
export type Ops = { readonly [Name in Operation as PlainName<Name>]: Signature<Contract[Name]> } & {
  readonly accountQuery: { readonly args: AccountQueryRequest; readonly value: Result<unknown, AccountQueryError> };
};
export type OpName = keyof Ops;

export function isDeclared(name: string): name is Operation {
  return Object.hasOwn(contract, name);
}

/** A declaration without its types, for code that treats all alike. */
export function ruleOf(name: Operation) {
  // oxlint-disable-next-line typescript/consistent-type-assertions -- callers pair the name with its arguments
  return contract[name] as { readonly access: AccessRule } & Partial<OperationRule<unknown, unknown>>;
}

/** What a request asks for. `null`: there is no such operation or account query. */
export function askedIn(op: string, args: unknown): Operation | null {
  const query = op === 'accountQuery' && isRecord(args) ? args['name'] : null;
  const name = typeof query === 'string' ? `query:${query}` : op;
  return !op.includes(':') && isDeclared(name) && 'args' in contract[name] ? name : null;
}

export function may(rights: Rights, operation: Operation): boolean {
  return allows(contract[operation].access, rights);
}

/** The lowest role that has an operation within this account and these scopes. `null`: no role has. */
export function roleNeededFor(operation: Operation, within: Omit<Rights, 'role'> = {}): Role | null {
  return roles.find((role) => may({ ...within, role }, operation)) ?? null;
}

/** Any one of them is enough. */
export function asks(...operations: readonly Operation[]): Need {
  return (rights) => operations.some((operation) => may(rights, operation));
}
